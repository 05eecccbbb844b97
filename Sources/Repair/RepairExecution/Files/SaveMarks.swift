package import ClusterModel
import Deployment
package import Examination
package import Gate
package import Nodes
import RESP

/// Shows, without access to a server's files, that rcdoctor has saved the last change of its settings or users.
///
/// Command counters don't show whether a rewrite came after a change. So a rewrite of an unread file leaves a mark in
/// the script cache, as `LeaseMarks` does. The mark names the number of changes so far, and any later change voids it.
package struct SaveMarks: Sendable {
    private static let timeout: Duration = .seconds(2)

    private let node: NodeName
    private let connections: RepairConnections
    private var marks: [SavedPart: String] = [:]

    /// Counts the changes; call it before the rewrite.
    ///
    /// Nil if the counters can't be read, or have been reset.
    init?(of node: NodeName, connections: RepairConnections) async {
        guard let runID = try? await connections.info("server", of: node)["run_id"],
            let counters = try? await connections.info("commandstats", of: node),
            counters["cmdstat_config|resetstat"] == nil
        else { return nil }
        self.node = node
        self.connections = connections
        for part in SavedPart.allCases {
            let counts = part.changingCommands.compactMap { counters["cmdstat_\($0)"] }
                .compactMap { InfoPairs($0).integer("calls") }
            if !counts.isEmpty { marks[part] = "-- rcdoctor saved \(runID) \(part) \(counts)" }
        }
    }

    /// Leaves the marks for a rewrite that has succeeded; without them, `ok-to-stop` only asks for the files.
    func record(_ rewrite: Action) async {
        let aclFile = try? await connections.send(RESPCommand("CONFIG", "GET", "aclfile"), to: node)["aclfile"]?.string
        let parts: [SavedPart] = rewrite == .saveUsers ? [.users] : aclFile == "" ? [.settings, .users] : [.settings]
        for mark in parts.compactMap({ marks[$0] }) {
            _ = try? await connections.send(RESPCommand("SCRIPT", "LOAD", .text(mark)), to: node, within: Self.timeout)
        }
    }

    private func savedParts() async -> Set<SavedPart> {
        var parts: Set<SavedPart> = []
        for (part, mark) in marks {
            let query = RESPCommand("SCRIPT", "EXISTS", .text(SHA1.hex(mark.utf8)))
            let reply = try? await connections.send(query, to: node, within: Self.timeout)
            if reply?.array?.first?.integer == 1 { parts.insert(part) }
        }
        return parts
    }

    /// What the marks of these nodes show to be saved.
    package static func savedParts(of nodes: [NodeName], in examination: Examination, access: ClusterAccess) async
        -> [NodeName: Set<SavedPart>]
    {
        let connections = RepairConnections(access: access, examination: examination)
        var parts: [NodeName: Set<SavedPart>] = [:]
        for server in examination.deployment.queried where nodes.contains(server.name) && server.hasCachedScripts {
            parts[server.name] = await SaveMarks(of: server.name, connections: connections)?.savedParts()
        }
        await connections.close()
        return parts
    }
}

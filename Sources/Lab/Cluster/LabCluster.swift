import ClusterModel
import Foundation
package import RESP

/// The current members of the lab's cluster, and the actions that faults perform on them.
package struct LabCluster: Sendable {
    package let lab: Lab
    /// The nodes that responded, in port order.
    package let members: [LabMember]
    /// Called for each action, with secrets shown by name.
    private let report: @Sendable (String) -> Void

    /// Queries each node for its ID, role and slots; nodes that do not respond are omitted.
    package static func read(
        _ lab: Lab,
        report: @escaping @Sendable (String) -> Void = { _ in }
    ) async -> LabCluster {
        let answers = await lab.askAll { port in try await member(port, of: lab) }
        return LabCluster(lab: lab, members: answers.compactMap { $0 }, report: report)
    }

    /// Sends commands to one node and reports each; the first error reply is thrown.
    @discardableResult
    package func run(_ commands: RESPCommand..., on member: LabMember) async throws -> [RESPValue] {
        let replies = try await lab.send(commands, to: member.port)
        for (command, reply) in zip(commands, replies) {
            if let error = reply.error {
                throw LabError.refused(node: member.endpoint, command: "\(command)", reply: "\(error)")
            }
            reportAction("\(command)", on: member)
        }
        return replies
    }

    /// Returns the CLUSTER NODES view of each node that responds.
    func views() async -> [(port: Int, view: ClusterNodes)] {
        await lab.askAll { [lab] port in
            let text = try await lab.send([RESPCommand("CLUSTER", "NODES")], to: port).first?.string
            return text.map { (port, ClusterNodes.parse($0)) }
        }
        .compactMap { $0 }
    }

    package func reportAction(_ what: String, on member: LabMember) { report("\(member.endpoint)  \(what)") }

    private static func member(_ port: Int, of lab: Lab) async throws -> LabMember? {
        let replies = try await lab.send([RESPCommand("CLUSTER", "NODES")], to: port)
        guard let text = replies.first?.string, let myself = ClusterNodes.parse(text).myself else { return nil }
        return LabMember(
            port: port,
            endpoint: lab.endpoint(port),
            id: myself.id,
            isMaster: myself.isMaster,
            masterID: myself.masterID,
            slots: myself.slots
        )
    }
}

extension LabCluster {
    /// The masters that own slots.
    package var masters: [LabMember] { members.filter { $0.isMaster && !$0.slots.isEmpty } }
    package var replicas: [LabMember] { members.filter { !$0.isMaster } }

    package func replicas(of master: LabMember) -> [LabMember] { replicas.filter { $0.masterID == master.id } }

    package func owner(of slot: Int) -> LabMember? { masters.first { $0.slots.contains(slot) } }
}

extension LabCluster {
    /// Sets a password at run time and in the file; an empty one removes it.
    ///
    /// Does nothing if both already match, so that the report shows only what causes the fault.
    func set(_ name: String, to password: Secret, on member: LabMember) async throws {
        if try await has(name, password: password, on: member) { return }
        let value: RESPCommand.Argument = password.isEmpty ? "" : .secret(password.reveal(), named: name)
        try await run(
            RESPCommand("CONFIG", "SET", .text(name), value),
            RESPCommand("CONFIG", "REWRITE"),
            on: member
        )
    }

    private func has(_ name: String, password: Secret, on member: LabMember) async throws -> Bool {
        let savedPassword = lab.directory.secret(name, port: member.port) ?? Secret("")
        guard savedPassword == password else { return false }
        let reply = try await lab.send([RESPCommand("CONFIG", "GET", .text(name))], to: member.port).first
        return reply?[name]?.string == password.reveal()
    }
}

extension LabCluster {
    /// Kills servers as a crash would, all at the same moment.
    package func crash(_ members: [LabMember]) {
        for member in members where lab.signal(SIGKILL, port: member.port) { reportAction("kill -KILL", on: member) }
    }

    /// Freezes a server: connections are still accepted, but the server does not reply.
    package func freeze(_ member: LabMember) {
        if lab.signal(SIGSTOP, port: member.port) { reportAction("kill -STOP", on: member) }
    }
}

import ClusterModel
import Foundation
import Nodes
import Yams

/// One cluster that is watched: the one of the command line, or an entry of `--clusters`.
struct WatchedCluster {
    let name: String
    let seeds: [Endpoint]
    let access: ClusterAccess

    private static let keys: Set = ["name", "nodes", "user", "password-file"]

    /// Reads a list of clusters.
    ///
    /// - Parameter access: the defaults for reaching nodes.
    static func read(_ file: String, access: ClusterAccess) throws -> [WatchedCluster] {
        func invalidFile(_ message: String) -> CommandError {
            CommandError(.unreadableInput, "--clusters \(file): \(message)")
        }
        let text = try String(textFile: file, option: "--clusters")
        let content: Any?
        do {
            content = try Yams.load(yaml: text)
        } catch {
            throw invalidFile("\(error)")
        }
        guard let entries = (content as? [String: Any])?["clusters"] as? [[String: Any]], !entries.isEmpty else {
            throw invalidFile("write `clusters:` and below it entries with `name` and `nodes`")
        }
        var names: Set<String> = []
        return try entries.map { entry in
            guard let name = entry["name"] as? String, names.insert(name).inserted else {
                throw invalidFile("each cluster needs a unique name")
            }
            if let odd = entry.keys.first(where: { !keys.contains($0) }) {
                throw invalidFile("\(name) has '\(odd)'. Expected one of \(keys.sorted().joined(separator: ", ")).")
            }
            let nodes = entry["nodes"] as? [String] ?? []
            let seeds = try Target.parse(nodes).map(\.endpoint)
            guard !seeds.isEmpty else {
                throw invalidFile("\(name) needs `nodes`, a list of HOST:PORT")
            }
            var access = access
            if let user = entry["user"] as? String { access.username = user }
            if let path = entry["password-file"] as? String {
                let password = try String(textFile: path, option: "--clusters \(file): the password-file of \(name)")
                access.password = Secret(password.trimmingCharacters(in: .newlines))
            }
            return WatchedCluster(name: name, seeds: seeds, access: access)
        }
    }
}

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
        func refused(_ words: String) -> Failure { Failure(.unreadableInput, "--clusters \(file): \(words)") }
        let text = try String(textFile: file, option: "--clusters")
        let content: Any?
        do {
            content = try Yams.load(yaml: text)
        } catch {
            throw refused("\(error)")
        }
        guard let entries = (content as? [String: Any])?["clusters"] as? [[String: Any]], !entries.isEmpty else {
            throw refused("write `clusters:` and below it entries with `name` and `nodes`")
        }
        var names: Set<String> = []
        return try entries.map { entry in
            guard let name = entry["name"] as? String, names.insert(name).inserted else {
                throw refused("each cluster needs a unique name")
            }
            if let odd = entry.keys.first(where: { !keys.contains($0) }) {
                throw refused("\(name) has '\(odd)'. Expected one of \(keys.sorted().joined(separator: ", ")).")
            }
            let nodes = entry["nodes"] as? [String] ?? []
            let seeds = try Target.all(nodes).map(\.endpoint)
            guard !seeds.isEmpty else {
                throw refused("\(name) needs `nodes`, a list of HOST:PORT")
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

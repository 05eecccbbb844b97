import ClusterModel
import Examination
import Facts
import Foundation
import Platform
import RuleLoading
import Yams

/// An entry of clusters.yaml; its paths are absolute.
struct NamedCluster {
    let name: String
    let seeds: [Endpoint]
    let user, passwordFile: String?
    let sentinelUser, sentinelPasswordFile: String?
    let usesTLS: Bool
    let cacert, cert, key, sni: String?

    private static let keys = [
        "name", "nodes", "user", "password-file", "tls", "cacert", "cert", "key", "sni", "sentinel-user",
        "sentinel-password-file",
    ]

    /// The working directory is not searched: a list can send any file, as a password, to any host.
    private static var defaultFile: String? {
        [SettingsFiles.userDirectory(), "/etc/rcdoctor"].compactMap { $0?.appending("/clusters.yaml") }
            .first(where: FileManager.default.isReadableFile)
    }

    /// Returns the cluster that the targets name; nil if they are addresses.
    ///
    /// - Parameter file: the value of `--clusters`; nil for the default list, which need not exist.
    /// - Throws: `CommandError` if the list is invalid, `file` lacks the name, or the name is not the only target.
    static func find(_ targets: [String], in file: String?) throws -> NamedCluster? {
        let names = targets.filter { !$0.contains(":") && !$0.hasPrefix("/") }
        guard let first = names.first, let path = file ?? defaultFile else { return nil }
        let all = try read(path)
        guard let cluster = all.first(where: { names.contains($0.name) }) else {
            guard file != nil else { return nil }
            let known = all.map(\.name).joined(separator: ", ")
            throw CommandError(.usage, "\(path) has no cluster named '\(first)'. Expected one of \(known).")
        }
        guard targets.count == 1 else {
            throw CommandError(.usage, "\(cluster.name) is a cluster in \(path) and must be the only target.")
        }
        return cluster
    }

    /// The newest stored scan of the cluster with this name; nil if the argument is a file or an unknown name.
    ///
    /// - Parameter later: a stored snapshot; if given, only older scans count.
    /// - Throws: `CommandError` if the cluster has no such scan.
    static func lastScan(of name: String, before later: URL? = nil) throws -> EarlierScan? {
        guard !FileManager.default.fileExists(atPath: name), let cluster = try find([name], in: nil) else { return nil }
        let seeds = Set(cluster.seeds.map(\.description))
        let scan = try ScanStore.newest(before: later) {
            $0.isLive && !seeds.isDisjoint(with: $0.title.nodes + $0.title.targets)
        }
        guard let scan else {
            throw CommandError(
                .unreadableInput,
                "there are not enough earlier scans of \(name). Run: rcdoctor scan \(name)"
            )
        }
        return scan
    }

    /// Reads a list of clusters; throws `CommandError` if it is unreadable or invalid.
    static func read(_ file: String) throws -> [NamedCluster] {
        let text = try String(textFile: file, option: "--clusters")
        do {
            let entries = (try Yams.load(yaml: text) as? [String: Any])?["clusters"] as? [[String: Any]] ?? []
            let directory = URL(fileURLWithPath: file).deletingLastPathComponent().path
            let clusters = try entries.map { try NamedCluster($0, directory: directory) }
            guard !clusters.isEmpty else {
                throw InputError("expected `clusters:` followed by entries with `name` and `nodes`")
            }
            guard Set(clusters.map(\.name)).count == clusters.count else {
                throw InputError("each cluster needs a unique name")
            }
            return clusters
        } catch {
            // The further lines of a syntax error quote the file, which may hold a password.
            throw CommandError(.unreadableInput, "\(file): " + "\(error)".prefix { $0 != "\n" })
        }
    }

    private init(_ entry: [String: Any], directory: String) throws {
        guard let name = entry["name"] as? String else { throw InputError("each cluster needs a unique name") }
        for (key, value) in entry where key != "nodes" {
            guard Self.keys.contains(key) else {
                throw InputError(
                    "\(name) has the unknown key '\(key)'. Expected one of \(Self.keys.joined(separator: ", "))."
                )
            }
            guard key == "tls" ? value is Bool : value is String else {
                throw InputError("`\(key)` of \(name) must be \(key == "tls" ? "true or false" : "a string")")
            }
        }
        func path(_ key: String) -> String? {
            guard let path = entry[key] as? String else { return nil }
            let isBesideList = !path.hasPrefix("/") && FileManager.default.fileExists(atPath: "\(directory)/\(path)")
            return isBesideList ? "\(directory)/\(path)" : URL(fileURLWithPath: path).path
        }
        let nodes = try Target.parse(entry["nodes"] as? [String] ?? [])
        guard !nodes.isEmpty else { throw InputError("\(name) needs `nodes`, a list of HOST:PORT") }
        self.name = name
        seeds = nodes.map(\.endpoint)
        user = entry["user"] as? String
        passwordFile = path("password-file")
        sentinelUser = entry["sentinel-user"] as? String
        sentinelPasswordFile = path("sentinel-password-file")
        usesTLS = entry["tls"] as? Bool == true || nodes.contains { $0.uri?.isTLS == true }
        cacert = path("cacert")
        cert = path("cert")
        key = path("key")
        sni = entry["sni"] as? String
    }
}

import ClusterModel
import Foundation
import Platform
import RuleLoading
import UserText

/// An entry of clusters.yaml.
struct NamedCluster {
    let name: String
    /// Empty if Kubernetes or Docker lists the nodes.
    let seeds: [Endpoint]
    /// The options, by the name of their ``ClusterKey``; paths are absolute.
    let values: [String: [String]]

    /// The working directory is not searched: a list can send any file, as a password, to any host.
    private static var defaultFile: String? {
        [SettingsFiles.userDirectory(), "/etc/rcdoctor"].compactMap { $0?.appending("/clusters.yaml") }
            .first(where: FileManager.default.isReadableFile)
    }

    /// Returns the cluster that the targets name; nil if they are addresses.
    ///
    /// - Parameter file: the value of `--clusters`; nil for the default list, which need not exist.
    /// - Throws: `CommandError` if the list is invalid, `file` lacks the name, or the targets have two names.
    static func find(_ targets: [String], in file: String?) throws -> NamedCluster? {
        let names = targets.filter { !$0.contains(":") && !$0.hasPrefix("/") }
        guard let first = names.first, let path = file ?? defaultFile else { return nil }
        let all = try read(path)
        let named = all.filter { names.contains($0.name) }
        guard named.count <= 1 else {
            throw CommandError(.usage, "\(named[0].name) and \(named[1].name) are different clusters. Specify one.")
        }
        guard named.isEmpty, file != nil else { return named.first }
        let known = all.map(\.name).joined(separator: ", ")
        throw CommandError(.usage, "\(path) has no cluster named '\(first)'. Expected one of \(known).")
    }

    /// The name of the cluster in a list that the operator has given without a target; throws if there are several.
    static func onlyName(in file: String) throws -> String {
        let names = try read(file).map(\.name)
        guard let name = names.first, names.count == 1 else {
            let list = names.joined(separator: ", ")
            throw CommandError(.usage, "\(file) lists several clusters. Add one of these names to the command: \(list)")
        }
        return name
    }

    /// Whether a word is the name of a cluster, which has precedence over a file or directory of that name.
    static func isName(_ word: String, in file: String?) -> Bool {
        // An invalid list is reported when the targets are resolved.
        !word.contains("/") && (try? find([word], in: file)) != nil
    }

    /// The addresses under which earlier scans and watches know a target, which is a name or an address.
    ///
    /// - Throws: `CommandError` for an invalid target, and for a cluster without `nodes`.
    static func addresses(of target: String, in file: String?) throws -> [String] {
        guard let cluster = try find([target], in: file) else {
            return try Target.parse([target]).map(\.endpoint.description)
        }
        guard !cluster.seeds.isEmpty else {
            throw CommandError(
                .usage,
                "\(target) has no `nodes`, so its earlier scans can't be identified. Specify the address of one server."
            )
        }
        return cluster.seeds.map(\.description)
    }

    /// Reads a list of clusters; throws `CommandError` if it is unreadable or invalid.
    static func read(_ file: String) throws -> [NamedCluster] {
        let text = try String(textFile: file, option: "--clusters")
        do {
            let entries = try YAMLLoader.document(text)?["clusters"]?.sequence ?? []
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
            throw CommandError(.unreadableInput, "\(file): \(error)")
        }
    }

    private init(_ entry: YAMLNode, directory: String) throws {
        guard let name = entry["name"]?.string, !name.isEmpty else {
            throw InputError("each cluster needs a unique name")
        }
        let keys = ClusterKey.all
        var values: [String: [String]] = [:]
        let options = (entry.mapping ?? []).map { ($0.key.string ?? "", $0.value) }
        for (keyName, value) in options where keyName != "name" && keyName != "nodes" {
            guard let key = keys.first(where: { $0.name == keyName }) else {
                let hint = didYouMean(keyName, among: ["name", "nodes"] + keys.map(\.name)).map {
                    "Did you mean '\($0)'?"
                }
                let known = "Expected one of name, nodes, \(keys.map(\.name).joined(separator: ", "))."
                throw InputError("\(name) has the unknown key '\(keyName)'. \(hint ?? known)")
            }
            guard let texts = key.values(ofYAML: value, directory: directory) else {
                throw InputError("`\(keyName)` of \(name) must be \(key.expectation)")
            }
            if !texts.isEmpty { values[keyName] = texts }
        }
        let nodes = try Target.parse((entry["nodes"]?.sequence ?? []).map { $0.string ?? "" })
        guard !nodes.isEmpty || values["kubernetes"] != nil || values["docker"] != nil else {
            throw InputError("\(name) needs `nodes`, a list of HOST:PORT, or else `kubernetes` or `docker`")
        }
        if nodes.contains(where: { $0.uri?.isTLS == true }) { values["tls"] = ["true"] }
        self.name = name
        self.values = values
        seeds = nodes.map(\.endpoint)
    }
}

import ArgumentParser
import ClusterModel
import Foundation
import UserText

/// An option that an entry of clusters.yaml can hold; the key is the option's name.
struct ClusterKey {
    enum Kind {
        case flag
        case value
        case path
        /// A repeatable option.
        case list
        /// A repeatable option whose values have the form `NAME=PATH`, with a path on this host.
        case pathList
    }

    let name: String
    let kind: Kind
    /// The values that the options have for this key; a flag that is set has the value `true`.
    let values: (ClusterOptions) -> [String]
    /// Replaces the values.
    let assign: (inout ClusterOptions, [String]) -> Void
    private(set) var accepts: (String) -> Bool = { _ in true }

    static var all: [ClusterKey] {
        [
            value("user", \.connection.user),
            value("password-file", \.connection.passwordFile, kind: .path),
            value("sentinel-user", \.connection.sentinelUser),
            value("sentinel-password-file", \.connection.sentinelPasswordFile, kind: .path),
            list("node-password", \.connection.nodePassword, kind: .pathList),
            list("replication-password", \.connection.replicationPassword, kind: .pathList),
            list("map", \.connection.map),
            flag("tls", \.connection.tls),
            value("sni", \.connection.sni),
            value("cacert", \.connection.cacert, kind: .path),
            value("cacertdir", \.connection.cacertdir, kind: .path),
            value("cert", \.connection.cert, kind: .path),
            value("key", \.connection.key, kind: .path),
            flag("insecure", \.connection.insecure),
            flag("no-verify-hostname", \.connection.noVerifyHostname),
            value("tls-ciphers", \.connection.tlsCiphers),
            flag("ipv4", \.connection.ipv4),
            flag("ipv6", \.connection.ipv6),
            value("timeout", \.connection.timeout),
            value("parallel", \.connection.parallel),
            flag("kubernetes", \.containers.kubernetes),
            value("namespace", \.containers.namespace),
            value("selector", \.containers.selector),
            value("docker", \.containers.docker),
            value("context", \.containers.context),
            flag("ssh", \.hosts.ssh),
            value("ssh-user", \.hosts.sshUser),
            value("ssh-config", \.hosts.sshConfig, kind: .path),
            value("via", \.hosts.via),
            flag("sudo", \.hosts.sudo),
            list("server-config", \.hosts.serverConfig),
            flag("rewrite-unread-files", \.hosts.rewriteUnreadFiles),
            flag("no-host", \.hosts.skipsLocalHost),
        ]
    }

    var isRepeatable: Bool { [.list, .pathList].contains(kind) }

    /// Converts this key's value in a YAML entry.
    ///
    /// - Parameter directory: where relative paths are looked up first.
    /// - Returns: nil if the value has the wrong type.
    func values(ofYAML value: YAMLNode, directory: String) -> [String]? {
        if kind == .flag { return value.bool.map { $0 ? ["true"] : [] } }
        // Like the option, the key needs no project.
        if name == "docker", let isSet = value.bool { return isSet ? [""] : [] }
        let items = (isRepeatable ? value.sequence : nil) ?? [value]
        let texts = items.filter { !$0.isNull && $0.bool == nil }.compactMap(\.string).filter(accepts)
        guard texts.count == items.count else { return nil }
        return texts.map { withAbsolutePath($0, preferring: directory) }
    }

    /// What the key expects, for an error message.
    var expectation: String {
        switch kind {
        case .flag: "true or false"
        case .value, .path: "a value as for --\(name)"
        case .list, .pathList: "a list of values as for --\(name)"
        }
    }

    /// The command-line arguments that set this option as in `options`, quoted for a shell.
    func arguments(in options: ClusterOptions) -> [String] {
        values(options).flatMap { value -> [String] in
            if kind == .flag || name == "docker" && value.isEmpty { return ["--\(name)"] }
            let word = ShellWord.quoted(withAbsolutePath(value))
            return name == "docker" ? ["--docker=\(word)"] : ["--\(name)", word]
        }
    }

    private func withAbsolutePath(_ value: String, preferring directory: String? = nil) -> String {
        guard [.path, .pathList].contains(kind) else { return value }
        let pathStart = kind == .pathList ? value.firstIndex(of: "=").map(value.index(after:)) : value.startIndex
        guard let pathStart else { return value }
        let path = String(value[pathStart...])
        if let directory, !path.hasPrefix("/"), FileManager.default.fileExists(atPath: "\(directory)/\(path)") {
            return value[..<pathStart] + "\(directory)/\(path)"
        }
        return value[..<pathStart] + URL(fileURLWithPath: path).path
    }

    private static func flag(_ name: String, _ property: WritableKeyPath<ClusterOptions, Bool>) -> ClusterKey {
        ClusterKey(
            name: name,
            kind: .flag,
            values: { $0[keyPath: property] ? ["true"] : [] },
            assign: { $0[keyPath: property] = !$1.isEmpty }
        )
    }

    private static func value<Value: ExpressibleByArgument>(
        _ name: String,
        _ property: WritableKeyPath<ClusterOptions, Value?>,
        kind: Kind = .value
    ) -> ClusterKey {
        ClusterKey(
            name: name,
            kind: kind,
            values: { $0[keyPath: property].map { [$0.defaultValueDescription] } ?? [] },
            assign: { $0[keyPath: property] = $1.first.flatMap(Value.init(argument:)) },
            accepts: { Value(argument: $0) != nil }
        )
    }

    private static func list(_ name: String, _ property: WritableKeyPath<ClusterOptions, [String]>, kind: Kind = .list)
        -> ClusterKey
    {
        ClusterKey(name: name, kind: kind, values: { $0[keyPath: property] }, assign: { $0[keyPath: property] = $1 })
    }
}

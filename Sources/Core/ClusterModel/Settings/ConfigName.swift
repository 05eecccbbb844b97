/// The names of settings: one name per setting, and which of them are secret.
package enum ConfigName {
    /// The one name under which rcdoctor reports a setting.
    ///
    /// `slave` is written `replica` (3.x and 4.0 know only the old names, 5.0 on lists both), and Valkey's new names,
    /// such as `primaryauth`, are mapped to those that every version understands, such as `masterauth`. Lower case.
    package static func canonical(_ name: String) -> String {
        if isCanonical(name) { return name }
        let name = name.lowercased()
        if name == "slaveof" { return "replicaof" }
        return valkeyAliases[name] ?? (hasSlave(name) ? replacingSlave(name) : name)
    }

    /// The names that Valkey's CONFIG REWRITE writes, each with the name that it replaces.
    static let valkeyAliases = [
        "primaryauth": "masterauth", "primaryuser": "masteruser",
        "commandlog-execution-slower-than": "slowlog-log-slower-than",
        "commandlog-slow-execution-max-len": "slowlog-max-len",
    ]

    /// All canonical names of a setting, beginning with the one that every version accepts.
    ///
    /// Redis 7.0 has renamed a few settings. Both names stay canonical, because reports quote what a server lists.
    package static func synonyms(of name: String) -> [String] { renamed.first { $0.contains(name) } ?? [name] }

    private static let renamed =
        [["lua-time-limit", "busy-reply-threshold"]]
        + ["hash-max-%-entries", "hash-max-%-value", "zset-max-%-entries", "zset-max-%-value", "list-max-%-size"]
        .map { [$0.replacing("%", with: "ziplist"), $0.replacing("%", with: "listpack")] }

    /// Whether the value of a setting must never be shown: passwords, passphrases, users with their passwords, and
    /// renamed commands, whose new names are confidential.
    package static func isSecret(_ name: String) -> Bool { isSecret(canonical: canonical(name)) }

    static func isSecret(canonical name: String) -> Bool {
        // A module registers its settings as MODULE.NAME, so only the name indicates a secret.
        guard name.utf8.contains(UInt8(ascii: ".")) else { return secrets.contains(name) }
        return ["pass", "secret", "token"].contains { name.contains($0) }
    }

    private static let secrets: Set<String> = [
        "masterauth", "requirepass", "tls-key-file-pass", "tls-client-key-file-pass", "user", "rename-command",
        "auth-pass", "sentinel-pass", "sentinel", "tls-alt-key-file-pass", "role",
    ]

    // A fast path: nearly all names are canonical, and this makes parsing CONFIG GET * several times faster.
    private static func isCanonical(_ name: String) -> Bool {
        var name = name
        return name.withUTF8 { bytes in
            if bytes.first == UInt8(ascii: "p"), bytes.starts(with: "primary".utf8) { return false }
            for (place, byte) in bytes.enumerated() {
                if byte >= 0x80 || (0x41...0x5A).contains(byte) { return false }
                if byte == UInt8(ascii: "s"), place + 1 < bytes.count, bytes[place + 1] == UInt8(ascii: "l") {
                    return false
                }
            }
            return true
        }
    }

    private static func hasSlave(_ name: String) -> Bool {
        var previous = UInt8(ascii: "-")
        var name = name.utf8[...]
        while let byte = name.popFirst() {
            let isInitial = previous == UInt8(ascii: "-") && byte == UInt8(ascii: "s")
            if isInitial && name.starts(with: "lave".utf8) { return true }
            previous = byte
        }
        return false
    }

    private static func replacingSlave(_ name: String) -> String {
        name.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false).map { word in
            if word.elementsEqual("slave".utf8) { return "replica" }
            return word.elementsEqual("slaves".utf8) ? "replicas" : String(Substring(word))
        }.joined(separator: "-")
    }
}

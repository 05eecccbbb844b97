package import ClusterModel

/// A config file, an ACL file or a deployment file within pasted text.
package struct PastedFile: Sendable {
    /// The conventional name of such a file, such as `sentinel.conf`.
    package let name: String
    /// The positions of its lines in the text, from 0.
    package let range: Range<Int>
    /// The lines, which may hold passwords.
    package let text: Secret
    package var speaker = Speaker()
    /// Whether lines of a config file may have been left out, so that an absent setting is unknown.
    package var isExcerpt = false

    /// Whether the file consists of directives or ACL rules.
    package var hasDirectives: Bool { name.hasSuffix(".conf") || name.hasSuffix(".acl") }

    /// Returns the conventional file name for this content; nil unless the text as a whole is such a file.
    package static func conventionalName(of text: String) -> String? {
        if text.hasPrefix("#!") { return "start.sh" }
        let lines = text.utf8.split { $0 == 0x0A || $0 == 0x0D }.map(Substring.init)
            .filter { $0.first { !$0.isWhitespace }.map { $0 != "#" } == true }
        func has(_ start: String) -> Bool { lines.contains { $0.hasPrefix(start) } }
        guard !has("```"), !has("~~~") else { return nil }
        if has("apiVersion:"), has("kind:") { return "manifest.yaml" }
        if FileKind.isDeployment(json: text) { return "manifest.yaml" }
        if has("services:") { return "compose.yaml" }
        if has("[Service]") { return "redis.service" }
        if has("FROM "), has("CMD ") || has("ENTRYPOINT ") || has("COPY ") { return "Dockerfile" }
        let tokens = lines.prefix(2000).map { $0.split(maxSplits: 2, whereSeparator: \.isWhitespace) }.filter {
            $0.count > 1
        }
        func most(_ condition: (String) -> Bool) -> Bool {
            tokens.count { condition(String($0[0])) } * 10 > min(lines.count, 2000) * 7
        }
        if has("vars currentEpoch"), tokens.count == min(lines.count, 2000), most({ NodeID($0) != nil || $0 == "vars" })
        {
            return "nodes.conf"
        }
        if most(["user", "role"].contains), has("user ") || !has("role ") { return "users.acl" }
        if most({ $0 == "file" }) { return "appendonly.aof.manifest" }
        guard most({ $0 == "sentinel" || KnownDirectives.contains($0) }) else { return nil }
        return tokens.contains { $0[0].lowercased() == "sentinel" } ? "sentinel.conf" : "redis.conf"
    }
}

package import ClusterModel
package import Facts
import GRDB
import UserText

/// How nodes are shown to people: by their pod or container if they have one, otherwise by their address.
///
/// A label is `redis-0`, or `redis-0:26379` if the pod runs several servers. It is for display only: facts, keys,
/// commands and journals identify a node by its address.
package struct NodeLabels: Sendable {
    /// Keyed by node address.
    private var labels: [String: String] = [:]

    /// - Parameter pods: the name of each node's pod or container, keyed by node address.
    package init(pods: [String: String] = [:]) {
        for (pod, entries) in Dictionary(grouping: pods, by: \.value) {
            let byPort = Dictionary(grouping: entries.map(\.key)) { Endpoint($0)?.port }
            // Two addresses of one server would get the same label, and a text about both would make no sense.
            for case (let port?, let nodes) in byPort where nodes.count == 1 {
                labels[nodes[0]] = byPort.count == 1 ? pod : "\(pod):\(port)"
            }
        }
    }

    /// Reads the pods that Kubernetes or Docker listed for a scan.
    ///
    /// - Parameter earlier: the labels of a watch's previous scan. The node of a deleted pod keeps its label until
    ///   its address responds again, or the label belongs to another address.
    package init(_ store: FactStore, earlier: NodeLabels = NodeLabels()) throws {
        self = try store.read { db in
            let rows = try Row.fetchAll(db, sql: "SELECT node, pod FROM pod WHERE platform IS NOT NULL")
            var current = NodeLabels(pods: rows.reduce(into: [:]) { $0[$1["node"] as String] = $1["pod"] as String })
            let used = Set(current.labels.values)
            for node in try String.fetchAll(db, sql: "SELECT node FROM node WHERE state <> 'answered'") {
                guard current.labels[node] == nil, let label = earlier.labels[node], !used.contains(label) else {
                    continue
                }
                current.labels[node] = label
            }
            return current
        }
    }

    package var isEmpty: Bool { labels.isEmpty }

    /// The label of a node, or the address itself if it has none.
    package subscript(node: String) -> String { (labels[node] ?? node).printable }

    package subscript(nodes: [String]) -> [String] { nodes.map { self[$0] } }

    package subscript(node: NodeName) -> String { self[node.text] }

    package subscript(nodes: [NodeName]) -> [String] { nodes.map { self[$0] } }

    /// The label of a node; nil if it has no pod or container.
    package func pod(of node: String) -> String? { labels[node] }

    /// The same labels, except for the addresses that occur in these texts.
    package func excludingAddresses(in texts: [String]) -> NodeLabels {
        var rest = self
        for word in texts.flatMap({ $0.split { !Self.isWordCharacter($0) } }) { rest.labels[String(word)] = nil }
        return rest
    }

    /// Replaces node addresses in rcdoctor's own prose; never pass a reply or a log line.
    ///
    /// Commands are left as they are: lines indented by two spaces, URLs, and the arguments of an option or of
    /// `rcdoctor COMMAND` within a sentence.
    package func applied(to text: String) -> String {
        guard !isEmpty else { return text }
        return text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.hasPrefix("  ") ? String($0) : applied(toLine: $0) }.joined(separator: "\n")
    }

    /// Replaces node addresses up to the first `: ` of an error message; what follows may quote a reply.
    package func applied(toError text: String) -> String {
        let end = text.firstRange(of: ": ")?.lowerBound ?? text.endIndex
        return applied(to: String(text[..<end])) + text[end...]
    }

    /// Replaces node addresses in a value that is only an address or a list of them; any other may be a quotation.
    func applied(toList text: String) -> String {
        guard !isEmpty else { return text }
        let isList = text.split { $0 == " " || $0 == "," }.allSatisfy { $0.contains(":") || $0 == "and" }
        return isList ? applied(to: text) : text
    }

    private func applied(toLine line: Substring) -> String {
        var result = ""
        var rest = line
        var previous: Substring = ""
        var isArgument = false
        while let start = rest.firstIndex(where: Self.isWordCharacter) {
            let word = rest[start...].prefix(while: Self.isWordCharacter)
            let punctuation = word.reversed().prefix { $0 == "." || $0 == ":" }.count
            let address = String(word.dropLast(punctuation))
            result += rest[..<start]
            result += isArgument ? address : self[address]
            result += word.suffix(punctuation)
            let takesArgument = word.hasPrefix("-") || previous == "rcdoctor" || previous == "--cluster"
            isArgument = punctuation == 0 && (takesArgument || isArgument && address.contains(":"))
            previous = word
            rest = rest[word.endIndex...]
        }
        return result + rest
    }

    /// Includes `/`, `=` and `@`, so that an address within a URL or a path is not a word of its own.
    private static func isWordCharacter(_ character: Character) -> Bool {
        character.isASCII && (character.isLetter || character.isNumber || ".:-_[]/=@".contains(character))
    }
}

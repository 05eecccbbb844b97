import ClusterModel
import Facts

/// Something that a server may reject, or that could not be read; never holds a value.
struct ConfigProblem: Sendable {
    let file: String
    let line: Int
    let kind: String
    let text: String
    /// The name that was probably meant.
    var nearest: String?
    var assumption: Assumption?
    var flaw = LineFlaw.invalid

    /// Whether the line is wrong in itself, whatever else the server is started with.
    var concernsOnlyItsLine: Bool { ["unknown-directive", "bad-value", "unbalanced-quotes"].contains(kind) }

    /// Nil if nothing suggests that the reader rejects the line.
    func fact(of node: NodeName, origin: String, reader: ConfigReader) -> ConfigProblemFact? {
        let verdict = reader.verdict(on: flaw)
        guard verdict != .mayAccept else { return nil }
        let doubtfulKind = kind == "unknown-directive" ? "doubtful-directive" : "doubtful-value"
        return ConfigProblemFact(
            node: node,
            origin: origin,
            file: file,
            line: line,
            kind: verdict == .rejects ? kind : doubtfulKind,
            text: text,
            nearest: nearest,
            assumption: assumption?.rawValue
        )
    }
}

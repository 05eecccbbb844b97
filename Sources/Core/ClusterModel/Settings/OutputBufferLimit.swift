/// The limits of one class of clients in `client-output-buffer-limit`; a size of 0 means no limit.
package struct OutputBufferLimit: Sendable, Hashable {
    package enum ClientClass: String, Sendable {
        case normal, pubsub, replica
    }

    package let clientClass: ClientClass
    package let hardBytes: Int
    package let softBytes: Int
    package let softSeconds: Int

    /// The limits of a server that does not configure any.
    static let defaults = list(in: "normal 0 0 0 pubsub 32mb 8mb 60 replica 256mb 64mb 60")

    /// Parses a value such as `normal 0 0 0 slave 256mb 64mb 60`, and skips invalid groups.
    package static func list(in value: String) -> [OutputBufferLimit] {
        let words = value.split(whereSeparator: \.isWhitespace).map(String.init)
        return stride(from: 0, to: words.count, by: 4).compactMap { OutputBufferLimit(Array(words[$0...].prefix(4))) }
    }

    /// Parses one group of four words; `CONFIG GET` reports the class `replica` as `slave`.
    init?(_ words: [String]) {
        guard words.count == 4 else { return nil }
        let name = words[0].lowercased()
        guard let clientClass = name == "slave" ? .replica : ClientClass(rawValue: name),
            let hardBytes = SettingText.bytes(words[1]),
            let softBytes = SettingText.bytes(words[2]),
            let softSeconds = SettingText.bytes(words[3])
        else { return nil }
        self.clientClass = clientClass
        self.hardBytes = hardBytes
        self.softBytes = softBytes
        self.softSeconds = softSeconds
    }

    /// The group as in a config file, with sizes in bytes.
    var text: String { "\(clientClass.rawValue) \(hardBytes) \(softBytes) \(softSeconds)" }
}

/// A command with its arguments, of which some may be secret.
///
///     RESPCommand("CLUSTER", "NODES")
///     RESPCommand("AUTH", .secret("hunter2", named: "password"))   // prints as: AUTH <password>
package struct RESPCommand: Hashable, Sendable {
    /// One word on the wire.
    package struct Argument: Hashable, Sendable {
        /// The bytes as sent.
        ///
        /// Never show them where `secretName` is set.
        package let bytes: [UInt8]
        /// The placeholder shown in its place.
        package let secretName: String?

        private init(bytes: [UInt8], secretName: String?) {
            self.bytes = bytes
            self.secretName = secretName
        }

        package static func text(_ text: String) -> Argument { Argument(bytes: Array(text.utf8), secretName: nil) }
        package static func bytes(_ bytes: [UInt8]) -> Argument { Argument(bytes: bytes, secretName: nil) }
        package static func number(_ number: Int) -> Argument { .text(String(number)) }

        /// Sent as it is, shown as `<name>`.
        package static func secret(_ text: String, named name: String = "secret") -> Argument {
            Argument(bytes: Array(text.utf8), secretName: name)
        }
    }

    /// The name and all that follows, as sent.
    package let argv: [Argument]

    package init(_ name: String, _ arguments: Argument...) {
        self.init(name, arguments: arguments)
    }

    package init(_ name: String, arguments: [Argument]) {
        argv = [.text(name)] + arguments
    }

    /// - Parameter argv: the name and the arguments; many commands can share the storage of their constant words.
    package init(argv: [Argument]) { self.argv = argv }

    /// The command name, uppercased.
    package var name: String { keyword(at: 0) ?? "" }

    package var hasSecrets: Bool { argv.contains { $0.secretName != nil } }

    /// The argument at `index`, uppercased; nil if it is missing or secret.
    package func keyword(at index: Int) -> String? {
        guard argv.indices.contains(index), argv[index].secretName == nil else { return nil }
        let word = String(decoding: argv[index].bytes, as: UTF8.self)
        // Most keywords are in capitals already, and `uppercased` looks up each letter in the Unicode tables.
        return argv[index].bytes.allSatisfy { $0 < UInt8(ascii: "a") } ? word : word.uppercased()
    }
}

extension RESPCommand.Argument: ExpressibleByStringLiteral, CustomStringConvertible, CustomReflectable {
    package init(stringLiteral value: String) {
        self = .text(value)
    }

    /// The argument as typed on a command line, quoted if it has spaces or unprintable bytes.
    package var description: String {
        if let secretName { return "<\(secretName)>" }
        let isPlain = !bytes.isEmpty && bytes.allSatisfy { $0 > 0x20 && $0 < 0x7F && $0 != 0x22 && $0 != 0x27 }
        return isPlain ? String(decoding: bytes, as: UTF8.self) : quoted
    }

    private var quoted: String {
        var text = "\""
        for byte in bytes {
            switch byte {
            case 0x22: text += "\\\""
            case 0x5C: text += "\\\\"
            case 0x0A: text += "\\n"
            case 0x0D: text += "\\r"
            case 0x09: text += "\\t"
            case 0x20...0x7E: text.unicodeScalars.append(UnicodeScalar(byte))
            default: text += "\\x" + (byte < 16 ? "0" : "") + String(byte, radix: 16)
            }
        }
        return text + "\""
    }

    /// Keeps secrets out of `dump` and debuggers.
    package var customMirror: Mirror { Mirror(self, children: ["text": description]) }
}

extension RESPCommand: CustomStringConvertible, CustomReflectable {
    /// The command line with secrets shown by name.
    package var description: String { argv.map(\.description).joined(separator: " ") }

    package var customMirror: Mirror { Mirror(self, children: ["text": description]) }
}

/// The type of a value.
package enum KeyType: Hashable, Sendable, CustomStringConvertible {
    case string, list, set, zset, hash, stream, array
    /// The type of a module, such as `ReJSON-RL`, or one that is newer than rcdoctor.
    case other(Name)

    /// The first 16 bytes of a type's name; a module's has nine.
    ///
    /// They are stored inline, so that a million records can be copied without reference counting.
    package struct Name: Hashable, Sendable, CustomStringConvertible, ExpressibleByStringLiteral {
        private var head: UInt64 = 0
        private var tail: UInt64 = 0

        init(_ text: String) {
            withUnsafeMutableBytes(of: &self) { $0.copyBytes(from: text.utf8.prefix($0.count)) }
        }

        package init(stringLiteral text: String) { self.init(text) }

        package var description: String { withUnsafeBytes(of: self) { KeyName($0.prefix { $0 != 0 }).description } }
    }

    /// The types whose elements can be counted.
    package static let collections: [KeyType] = [.list, .set, .zset, .hash, .stream, .array]

    /// Reads the reply of TYPE.
    package init(_ name: String) {
        self =
            switch name {
            case "string": .string
            case "hash": .hash
            case "list": .list
            case "set": .set
            case "zset": .zset
            case "stream": .stream
            case "array": .array
            default: .other(Name(name))
            }
    }

    /// The name that TYPE replies with.
    package var description: String {
        switch self {
        case .string: "string"
        case .list: "list"
        case .set: "set"
        case .zset: "zset"
        case .hash: "hash"
        case .stream: "stream"
        case .array: "array"
        case .other(let name): name.description
        }
    }

    /// The position of a built-in type in `[.string] + collections`.
    var index: Int? {
        switch self {
        case .string: 0
        case .list: 1
        case .set: 2
        case .zset: 3
        case .hash: 4
        case .stream: 5
        case .array: 6
        case .other: nil
        }
    }
}

/// What is known about one key, apart from its name.
package struct KeyRecord: Hashable, Sendable {
    /// The LFU counter of a new key (`LFU_INIT_VAL`).
    package static let initialFrequency = 5

    package var database: Int
    package var type: KeyType
    /// Memory of name and value: MEMORY USAGE, or an estimate of it.
    package var bytes: Int
    /// Nil for strings and the types of modules, and where they were not counted.
    package var elements: Int?
    /// Unix time in milliseconds; nil without a TTL.
    package var expiry: Int?
    /// The logarithmic LFU counter, 0 to 255; nil without an LFU policy.
    package var frequency: Int?

    package init(database: Int = 0, type: KeyType = .string, bytes: Int = 0, elements: Int? = nil, expiry: Int? = nil) {
        self.database = database
        self.type = type
        self.bytes = bytes
        self.elements = elements
        self.expiry = expiry
    }
}

/// A key name, a pattern or a hash tag: any bytes, printed without control characters.
package struct KeyName: Hashable, Sendable, CustomStringConvertible {
    private static let maxLength = 1024

    /// The name, truncated to 1024 bytes.
    package let bytes: [UInt8]
    package let isTruncated: Bool

    package init(_ bytes: some Collection<UInt8>) {
        self.bytes = Array(bytes.prefix(Self.maxLength))
        isTruncated = bytes.count > Self.maxLength
    }

    /// Printable UTF-8 as it is; other bytes as `\xNN` and a backslash doubled, as redis-cli reads them in double quotes.
    package var description: String {
        let isPlainASCII = bytes.allSatisfy { (0x20..<0x7F).contains($0) && $0 != UInt8(ascii: "\\") }
        if isPlainASCII, !isTruncated { return String(decoding: bytes, as: UTF8.self) }
        var text = ""
        var rest = bytes[...]
        while let first = rest.first {
            let sequence = rest.prefix(max(1, (~first).leadingZeroBitCount))
            if let scalar = String(validating: sequence, as: UTF8.self)?.unicodeScalars.first, Self.isPrintable(scalar)
            {
                text += scalar == "\\" ? "\\\\" : String(scalar)
                rest = rest.dropFirst(sequence.count)
            } else {
                text += (first < 16 ? "\\x0" : "\\x") + String(first, radix: 16)
                rest = rest.dropFirst()
            }
        }
        return isTruncated ? text + "\\..." : text
    }

    private static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .surrogate, .lineSeparator, .paragraphSeparator, .unassigned, .privateUse: false
        case .spaceSeparator: scalar == " "
        default: true
        }
    }
}

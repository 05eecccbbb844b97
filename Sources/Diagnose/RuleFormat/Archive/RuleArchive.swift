/// The form in which the stock rules are embedded: the texts of all fields in a fixed order, each ended by a NUL.
///
/// Every run loads the rules, so YAML and JSON are too slow; as Swift values they took minutes to compile. One build
/// writes and reads an archive, so it has no version and is not validated.
package struct RuleArchive {
    private var written = ""
    /// Nil while writing.
    private var unread: UnsafePointer<UInt8>?

    /// Encodes a value, whose strings must not contain NUL.
    package static func text(of value: some Archivable) -> String {
        var archive = RuleArchive()
        var value = value
        value.transfer(with: &archive)
        return archive.written
    }

    /// Decodes the output of ``text(of:)`` for a value of the same type.
    package static func value<Value: Archivable>(from text: StaticString) -> Value {
        var archive = RuleArchive(unread: text.utf8Start)
        var value = Value.blank
        value.transfer(with: &archive)
        return value
    }

    var isReading: Bool { unread != nil }

    /// When writing, appends the string and returns it; when reading, returns the next string.
    mutating func transfer(text: @autoclosure () -> String) -> String {
        guard let start = unread else {
            let text = text()
            precondition(!text.utf8.contains(0), "a rule holds a NUL: \(text)")
            written += text + "\0"
            return text
        }
        let text = String(cString: start)
        unread = start + text.utf8.count + 1
        return text
    }

    /// When writing, appends the value and returns it; when reading, returns the next value.
    mutating func transfer<Value: Archivable>(_ value: Value) -> Value {
        var value = value
        value.transfer(with: &self)
        return value
    }

    mutating func transfer<Root, each Field: Archivable>(
        _ root: inout Root,
        fields: repeat WritableKeyPath<Root, each Field>
    ) {
        for field in repeat each fields { root[keyPath: field].transfer(with: &self) }
    }
}

/// A value that a ``RuleArchive`` can hold; one method writes and reads it, so that the two can't disagree.
package protocol Archivable {
    /// A placeholder value that decoding overwrites.
    static var blank: Self { get }
    mutating func transfer(with archive: inout RuleArchive)
}

extension String: Archivable {
    package static var blank: String { "" }
    package mutating func transfer(with archive: inout RuleArchive) { self = archive.transfer(text: self) }
}

extension Int: Archivable {
    package static var blank: Int { 0 }
    package mutating func transfer(with archive: inout RuleArchive) {
        self = Int(archive.transfer(text: description)) ?? 0
    }
}

extension Bool: Archivable {
    package static var blank: Bool { false }
    package mutating func transfer(with archive: inout RuleArchive) {
        self = !archive.transfer(text: self ? "1" : "").isEmpty
    }
}

extension Optional: Archivable where Wrapped: Archivable {
    package static var blank: Self { nil }
    package mutating func transfer(with archive: inout RuleArchive) {
        self = archive.transfer(self != nil) ? archive.transfer(self ?? Wrapped.blank) : nil
    }
}

extension Array: Archivable where Element: Archivable {
    package static var blank: Self { [] }
    package mutating func transfer(with archive: inout RuleArchive) {
        let count = archive.transfer(count)
        if archive.isReading { self = count == 0 ? [] : Array(repeating: .blank, count: count) }
        // Unlike `indices`, a range needs no lookup of generic metadata.
        for index in 0..<count { self[index].transfer(with: &archive) }
    }
}

extension Dictionary: Archivable where Key == String, Value: Archivable {
    package static var blank: Self { [:] }
    package mutating func transfer(with archive: inout RuleArchive) {
        for key in archive.transfer(keys.sorted()) { self[key, default: .blank].transfer(with: &archive) }
    }
}

extension Archivable where Self: RawRepresentable<String> & CaseIterable {
    package static var blank: Self { allCases[allCases.startIndex] }
    package mutating func transfer(with archive: inout RuleArchive) {
        self = Self(rawValue: archive.transfer(text: rawValue)) ?? self
    }
}

/// The value of an INFO line that holds several figures: `keys=5,expires=0,avg_ttl=0`.
package struct InfoPairs: Sendable, Hashable {
    private let text: String

    package init(_ text: String) {
        self.text = text
    }

    /// The value; the first duplicate wins.
    package subscript(_ name: String) -> String? { value(name).map { String($0) } }

    package func integer(_ name: String) -> Int? { value(name).flatMap { Int($0) } }

    // There are tens of thousands of lines with few values each: searching is cheaper than indexing.
    private func value(_ name: String) -> Substring? {
        var rest = text[...].utf8
        while !rest.isEmpty {
            let part = rest.prefix { $0 != UInt8(ascii: ",") }
            if part.starts(with: name.utf8) {
                let tail = part.dropFirst(name.utf8.count)
                if tail.first == UInt8(ascii: "=") { return Substring(tail.dropFirst()) }
            }
            rest = rest[part.endIndex...].dropFirst()
        }
        return nil
    }
}

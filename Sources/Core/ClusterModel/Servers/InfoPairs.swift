/// The value of an INFO line that holds several figures: `keys=5,expires=0,avg_ttl=0`.
package struct InfoPairs: Sendable, Hashable {
    private let text: String
    private let separator: UInt8

    package init(_ text: String) {
        self.init(text, separator: UInt8(ascii: ","))
    }

    init(_ text: String, separator: UInt8) {
        self.text = text
        self.separator = separator
    }

    /// The value; the first duplicate wins.
    ///
    /// There are tens of thousands of lines with few values each: searching is cheaper than indexing.
    package subscript(_ name: String) -> String? {
        var text = text
        var name = name
        return text.withUTF8 { bytes in
            name.withUTF8 { name in
                var rest = bytes.indices
                while let start = bytes.firstOffset(of: name, in: rest) {
                    let end = start + name.count
                    if start == 0 || bytes[start - 1] == separator, bytes[end...].first == UInt8(ascii: "=") {
                        return bytes[(end + 1)...].prefix { $0 != separator }.text
                    }
                    rest = end..<bytes.count
                }
                return nil
            }
        }
    }

    package func integer(_ name: String) -> Int? { self[name].flatMap { Int($0) } }
}

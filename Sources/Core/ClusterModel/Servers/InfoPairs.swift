/// The value of an INFO line that holds several figures: `keys=5,expires=0,avg_ttl=0`.
package struct InfoPairs: Sendable, Hashable {
    private let text: String

    package init(_ text: String) {
        self.text = text
    }

    /// The value; the first duplicate wins.
    ///
    /// There are tens of thousands of lines with few values each: searching is cheaper than indexing.
    package subscript(_ name: String) -> String? {
        var text = text
        var label = name + "="
        return text.withUTF8 { bytes in
            label.withUTF8 { label in
                var start = 0
                while start < bytes.count {
                    let end = bytes[start...].firstIndex(of: UInt8(ascii: ",")) ?? bytes.count
                    if bytes[start..<end].starts(with: label) { return bytes[(start + label.count)..<end].text }
                    start = end + 1
                }
                return nil
            }
        }
    }

    package func integer(_ name: String) -> Int? { self[name].flatMap { Int($0) } }
}

/// Maps real names to numbers; a name keeps its number for the lifetime of the map.
///
/// Unlike a hash, a number cannot be reversed by guessing names. The map reveals the real names, so it must stay on the
/// host that made the snapshot.
package struct Pseudonyms: Sendable, Codable {
    package enum Kind: String, Sendable, Codable, CaseIterable {
        case ipv4, ipv6, host, id, user, name, path
    }

    private var numbers: [String: [String: Int]] = [:]

    package init() {}

    /// The pseudonym of a name; a new name gets the next number.
    mutating func pseudonym(of name: String, kind: Kind) -> String {
        if let known = numbers[kind.rawValue]?[name] { return Self.text(known, kind: kind) }
        let number = (numbers[kind.rawValue]?.count ?? 0) + 1
        numbers[kind.rawValue, default: [:]][name] = number
        return Self.text(number, kind: kind)
    }

    var count: Int { numbers.values.reduce(0) { $0 + $1.count } }

    func known(_ kind: Kind) -> [String: Int] { numbers[kind.rawValue] ?? [:] }

    private static func text(_ number: Int, kind: Kind) -> String {
        let hex = String(number, radix: 16)
        return switch kind {
        // Valid addresses and IDs, so that everything that reads them keeps working.
        case .ipv4: "10.\(number >> 16 & 255).\(number >> 8 & 255).\(number & 255)"
        case .ipv6: "fd00::\(hex)"
        case .id: String(repeating: String(repeating: "0", count: max(0, 8 - hex.count)) + hex, count: 5)
        case .host: "host-\(number)"
        case .user: "user-\(number)"
        case .name: "name-\(number)"
        case .path: "p\(number)"
        }
    }
}

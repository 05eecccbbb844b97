package import ClusterModel

/// The server that will read a file, as an image tag or a person names it: `redis-7`, `valkey-8.1`, `redis-7.2.4`.
package struct ServerRelease: Sendable, Hashable, CustomStringConvertible {
    /// The newest version that the name can mean.
    package let version: ServerVersion
    package let description: String
    let reader: ConfigReader

    /// Nil unless the text is a flavour and one to three numbers.
    package init?(_ text: String) {
        guard let (name, rest) = text.lowercased().halves(at: "-"), let flavour = Flavour(rawValue: name) else {
            return nil
        }
        let parts = rest.split(separator: ".", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt8($0).map(Int.init) }.filter { $0 < 100 }
        guard (1...3).contains(parts.count), numbers.count == parts.count, numbers[0] > 1 else { return nil }
        let all = numbers + [99, 99]
        version = ServerVersion(flavour, major: all[0], minor: all[1], patch: all[2])
        let oldest = ServerVersion(flavour, major: all[0], minor: numbers.dropFirst().first ?? 0, patch: 0)
        reader = ConfigReader(from: oldest, to: version)
        description = "\(flavour) \(rest)"
    }
}

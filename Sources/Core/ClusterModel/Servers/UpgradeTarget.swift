/// The target version of an upgrade, as the user writes it: `valkey-9.1`, or `redis-8.2.3` for a specific release.
package struct UpgradeTarget: Sendable, Hashable {
    /// A target without a patch number stands for the newest patch release.
    private static let newestPatch = 99

    package let version: ServerVersion
    private let isOneRelease: Bool

    /// Nil unless the text is a flavour and a version.
    package init?(_ text: String) {
        let parts = text.lowercased().split(separator: "-", maxSplits: 1).map(String.init)
        guard parts.count == 2, let flavour = Flavour(rawValue: parts[0]) else { return nil }
        let numbers = parts[1].split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
        guard (2...3).contains(numbers.count), let major = numbers[0], let minor = numbers[1],
            (3...99).contains(major), (0...99).contains(minor)
        else { return nil }
        isOneRelease = numbers.count == 3
        guard let patch = isOneRelease ? numbers[2] : Self.newestPatch, (0...99).contains(patch) else { return nil }
        version = ServerVersion(flavour, major: major, minor: minor, patch: patch)
    }

    /// Whether a server needs no upgrade any more.
    package func isReached(by server: ServerVersion) -> Bool {
        isOneRelease
            ? server == version
            : server.flavour == version.flavour && (server.major, server.minor) == (version.major, version.minor)
    }
}

extension UpgradeTarget: CustomStringConvertible {
    package var description: String { "\(version.flavour) \(number)" }

    /// `9.1`, or `8.2.3` for one release.
    package var number: String { "\(version.major).\(version.minor)" + (isOneRelease ? ".\(version.patch)" : "") }
}

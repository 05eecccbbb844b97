/// Flavour and version of a server, such as Redis 7.0.15.
package struct ServerVersion: Sendable, Hashable {
    package let flavour: Flavour
    package let major: Int
    package let minor: Int
    package let patch: Int

    package init(_ flavour: Flavour, major: Int, minor: Int, patch: Int) {
        self.flavour = flavour
        self.major = major
        self.minor = minor
        self.patch = patch
    }

    /// Reads `7.0.15` or `8.1.0-rc2`; a missing patch is 0, what follows the digits is ignored, nil without a minor.
    package init?(_ flavour: Flavour, text: some StringProtocol) {
        var numbers: [Int] = []
        for part in Substring(text).utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).prefix(3)
        {
            let digits = part.prefix(while: (UInt8(ascii: "0")...UInt8(ascii: "9")).contains)
            guard let number: Int = digits.integer(), number < 10_000 else { break }
            numbers.append(number)
            if digits.count < part.count { break }
        }
        guard numbers.count > 1 else { return nil }
        self.init(flavour, major: numbers[0], minor: numbers[1], patch: numbers.count > 2 ? numbers[2] : 0)
    }

    /// Reads section `server` of `INFO`; nil when it was left out.
    ///
    /// `valkey_version` is checked first, since every Valkey reports `redis_version:7.2.4` for old clients.
    package init?(info: InfoText) {
        if let text = info["valkey_version"] {
            self.init(.valkey, text: text)
        } else if let text = info["redis_version"] {
            self.init(.redis, text: text)
        } else {
            return nil
        }
    }

    /// Reads the output of `redis-server --version`: `Redis server v=7.0.15 sha=…`.
    package init?(versionOutput text: String) {
        guard let match = text.firstMatch(of: /v=(\S+)/) else { return nil }
        self.init(text.hasPrefix("Valkey") ? .valkey : .redis, text: match.1)
    }

    /// The version as one number to compare: 70015 for 7.0.15.
    package var number: Int { major * 10_000 + minor * 100 + patch }

    /// A development build, which reports 255.255.255: it may have any feature.
    package var isDevelopment: Bool { major == 255 && minor == 255 }
}

extension ServerVersion: CustomStringConvertible {
    package var description: String { "\(flavour) \(major).\(minor).\(patch)" }
}

extension ServerVersion: Comparable {
    /// Orders by number, then by flavour; the numbers of the two flavours diverged after 7.2.
    package static func < (left: ServerVersion, right: ServerVersion) -> Bool {
        (left.number, left.flavour.rawValue) < (right.number, right.flavour.rawValue)
    }
}

extension ServerVersion {
    /// Whether ACL users can have the rules `alldbs`, `resetdbs` and `db=`.
    package var hasDatabasePermissions: Bool { isValkey(atLeast: 90_100) }

    func isValkey(atLeast minimum: Int) -> Bool { flavour == .valkey && number >= minimum }
}

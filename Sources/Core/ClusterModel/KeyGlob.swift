import Glibc

/// The patterns with which options select keys, as in SCAN: `*`, `?` and `[…]`.
package enum KeyGlob {
    /// Whether a key matches any of the patterns, or is equal to one.
    package static func matches(_ key: some Collection<UInt8>, anyOf patterns: [String]) -> Bool {
        // A NUL byte would end the string for fnmatch, so it becomes another byte that no text contains.
        let name = key.map { CChar(truncatingIfNeeded: $0 == 0 ? 0xFF : $0) } + [0]
        return patterns.contains { pattern in key.elementsEqual(pattern.utf8) || fnmatch(pattern, name, 0) == 0 }
    }
}

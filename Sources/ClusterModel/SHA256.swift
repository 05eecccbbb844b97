import Crypto
import Foundation

/// SHA-256 in the notation in which servers store ACL passwords.
package enum SHA256 {
    /// 64 lower-case hex digits.
    package static func hex(_ bytes: some Sequence<UInt8>) -> String {
        Crypto.SHA256.hash(data: Array(bytes)).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    }
}

import ClusterModel
import Foundation
import Synchronization

/// Asks for a password without showing it.
enum PasswordPrompt {
    static func ask() throws -> Secret {
        guard let typed = getpass("Password: ") else {
            throw CommandError(.usage, "--askpass needs a terminal. Set REDISCLI_AUTH instead.")
        }
        return Secret(String(cString: typed))
    }

    /// By the path of the key; a watch loads its keys again, and must not stop at a prompt.
    private static let passphrases = Mutex<[String: Secret]>([:])

    static func passphrase(ofKey path: String) -> Secret? {
        passphrases.withLock { known in
            known[path] = known[path] ?? getpass("Pass phrase of \(path): ").map { Secret(String(cString: $0)) }
            return known[path]
        }
    }
}

package import ClusterModel
import Platform
package import RESP
package import ServerConnection

/// A node could not be reached, or its reply was not the expected one.
package enum NodeError: Error {
    case noReply(NodeName, command: RESPCommand)
    case queryFailed(NodeName, command: String, reply: RESPServerError?)
    case unexpected(NodeName, error: any Error)
    case closedConnection(NodeName)
    case oversizedReply(NodeName)
    case connection(ConnectionError)
    case hiddenKeysNotCounted(NodeName)
    case keysNotCounted(NodeName, reply: RESPValue)
    case unreadableLibrary(NodeName, library: String, reply: RESPServerError?)
    case missingUser(NodeName, user: String)
    case notAnAddress(NodeName)
    case rejected(NodeName, command: String, reply: RESPServerError)
    case rejectedPassword(NodeName, reply: RESPServerError)
    case roleNotReported(NodeName)
    case noOwnEntry(NodeName)
    case errorReply(NodeName, reply: RESPServerError)
    case noLongerQueried(NodeName)
}

extension NodeError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .noReply(let node, let command):
            "\(node) did not reply to \(command)"
        case .queryFailed(let node, let command, let reply):
            "\(command) failed on \(node): \(reply?.description ?? "unexpected reply")"
        case .unexpected(let node, let error):
            "\(node): \(error)"
        case .closedConnection(let node):
            "\(node) closed the connection"
        case .oversizedReply(let node):
            "\(node) sent a reply that is too large or invalid"
        case .connection(let error):
            error.description
        case .hiddenKeysNotCounted(let node):
            "cannot count the keys on \(node) in a transaction"
        case .keysNotCounted(let node, let reply):
            "cannot count the keys on \(node): \(reply.error?.description ?? "\(reply)")"
        case .unreadableLibrary(let node, let library, let reply):
            "cannot read the library \(library) on \(node): \(reply?.description ?? "no such library")"
        case .missingUser(let node, let user):
            "\(node) has no user \"\(user)\""
        case .notAnAddress(let node):
            "\(node) is not an address. Use the form HOST:PORT."
        case .rejected(let node, let command, let reply):
            "\(node) rejected \(command): \(reply)"
        case .rejectedPassword(let node, let reply):
            "\(node) rejected the password: \(reply)"
        case .roleNotReported(let node):
            "\(node) does not report its role"
        case .noOwnEntry(let node):
            "CLUSTER NODES on \(node) has no myself entry"
        case .errorReply(let node, let reply):
            "\(node) replied: \(reply)"
        case .noLongerQueried(let node):
            "\(node) can no longer be queried"
        }
    }
}

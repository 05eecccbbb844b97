package import ClusterModel
import Platform

/// An operation on the host of a node has failed.
package enum HostError: Error {
    case shellFailed(host: String, error: any Error)
    case commandFailed(output: String)
    case unreadableFile(path: String, output: String)
    case missingFile(path: String)
    case editFailed(any Error)
    case serverExited(logLine: String)
    case serverExitedSilently(log: String?)
    case noAccess(NodeName)
}

extension HostError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .shellFailed(let host, let error):
            "the shell on \(host) failed: \(error)"
        case .commandFailed(let output):
            output
        case .unreadableFile(let path, let output):
            "cannot read \(path): \(output)"
        case .missingFile(let path):
            "there is no file \(path)"
        case .editFailed(let error):
            "\(error)"
        case .serverExited(let logLine):
            "the server failed to start: \(logLine)"
        case .serverExitedSilently(let log):
            "the server failed to start: no reason was reported" + (log.map { ". Check the log \($0)" } ?? "")
        case .noAccess(let node):
            "this step needs access to the host of \(node). Add --ssh or --via COMMAND"
        }
    }
}

import Facts
import Samples
import ServerConnection

extension NodeState {
    init(_ error: ConnectionError) {
        self =
            switch error.kind {
            case .refused: .refused
            case .connectTimedOut: .timedOut
            case .hostUnreachable, .noTunnel: .unreachable
            case .unresolvable, .lookupTimedOut: .unresolvable
            case .tls: .tls
            case .closedByPeer: .closed
            case .replyTimedOut, .handshakeTimedOut: .unresponsive
            case .protocolViolation, .tooMuchData: .notRedis
            default: .unreachable
            }
    }
}

package import Facts
package import RESP

extension CollectionStatus {
    /// Classifies the many errors that a server can return for a command that its version should support.
    package init(refusal: String) {
        let text = refusal.lowercased()
        self =
            if refusal.hasPrefix("NOPERM") {
                .denied
            } else if text.contains("unknown command") {
                .renamed
            } else {
                .unsupported
            }
    }
}

extension NodeState {
    /// Maps an error reply to a state; nil for errors that don't concern the node as a whole.
    package init?(refusal error: RESPServerError) {
        switch error.code {
        case "NOAUTH": self = .noPassword
        case "WRONGPASS": self = .wrongPassword
        case "NOPERM": self = .noPermission
        case "DENIED": self = .protected
        case "BUSY": self = .busy
        case "LOADING": self = .loading
        default:
            let text = error.text.lowercased()
            if text.contains("max number of clients") {
                self = .maxClients
            } else if text.contains("invalid password") {
                self = .wrongPassword
            } else if text.contains("cluster support disabled") {
                self = .notCluster
            } else {
                return nil
            }
        }
    }
}

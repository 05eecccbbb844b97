import RESP

extension ConnectionError: CustomStringConvertible {
    /// Which server, what happened, what to do.
    package var description: String { "\(address) \(explanation)" }

    private var explanation: String {
        switch kind {
        case .refused:
            "refuses connections. The server is not running, or the address is wrong."
        case .connectTimedOut:
            "did not respond to a connection attempt within \(formattedDuration). The host is down, "
                + "a firewall drops the packets, or the server is frozen. Check the server from its own host."
        case .hostUnreachable:
            "can't be reached: there is no route to the host. Check the address, the network and the firewall."
        case .unresolvable(let host):
            "can't be resolved: DNS has no address for \(host). Correct the name, or use the IP address."
        case .lookupTimedOut(let host):
            "can't be resolved: the DNS lookup of \(host) timed out. Check the name and the DNS server."
        case .tls(let fault): "failed the TLS handshake: \(fault)."
        case .handshakeTimedOut:
            "accepts connections but did not respond to the TLS handshake within \(formattedDuration). "
                + "The server is frozen, or the port does not use TLS. Try without --tls."
        case .closedByPeer: closedByPeerExplanation
        case .replyTimedOut:
            "accepts connections but replied to \(replies.count) of \(commandCount) commands "
                + "within \(formattedDuration). "
                + "The server is frozen or busy\(replies.isEmpty ? ", or this is not Redis" : ""). "
                + "Check its log and its process state."
        case .protocolViolation(let offset, let what):
            "sent invalid RESP at byte \(offset): \(what). Check that this is the client port of a server."
        case .tooMuchData:
            "was disconnected: it sent more than \(ReplyQueue.maxBatchBytes >> 20) MB for \(commandCount) commands, or unsolicited data. "
                + "Check that this is the client port of a server."
        case .wouldWrite(let command):
            "was not sent \(command): the command could modify the server, and this connection is read-only."
        case .tooManyFileDescriptors:
            "could not be queried: rcdoctor has too many open files. Raise the limit with ulimit -n."
        case .cancelled: "was only partly queried because rcdoctor was interrupted."
        case .alreadyClosed: "can no longer be queried: the connection was closed. Connect again."
        case .noTunnel(let reason): "can't be reached: \(reason)"
        case .other(let text): "could not be queried: \(text)."
        }
    }

    private var closedByPeerExplanation: String {
        let progress = commandCount > 0 ? " after \(replies.count) of \(commandCount) replies" : ""
        let start = "closed the connection\(progress)"
        guard let serverError else {
            // A TLS port closes the connection when it receives a plain-text command.
            let hint = replies.isEmpty && !usesTLS ? "If the port requires TLS, use --tls. " : ""
            return "\(start). \(hint)The server may have stopped, restarted or killed this client. Check its log."
        }
        return "\(start) with the error “\(serverError)”. \(remedy(serverError.description))"
    }

    private func remedy(_ said: String) -> String {
        if said.contains("max number of clients") {
            return "Raise maxclients on the server, or find the clients that hold the connections."
        }
        if said.hasPrefix("DENIED") { return "Connect from the server's own host, or set a password on the server." }
        return "Check the server log."
    }

    private var formattedDuration: String {
        milliseconds < 10_000 ? "\(Int(milliseconds)) ms" : "\(Int(milliseconds / 1000)) s"
    }
}

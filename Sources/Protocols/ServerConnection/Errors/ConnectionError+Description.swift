import RESP

extension ConnectionError: CustomStringConvertible {
    /// Which server, what happened, what to do.
    package var description: String { "\(address) \(explanation)" }

    private var explanation: String {
        switch kind {
        case .refused:
            "refuses connections: nothing listens there. The server is stopped, or the address is wrong."
        case .connectTimedOut:
            "did not answer a connection attempt within \(formattedDuration). The host is down, a firewall drops the packets, "
                + "or the server is frozen: look at it from its own machine."
        case .hostUnreachable:
            "can't be reached: there is no route to the host. Check the address, the network and the firewall."
        case .unresolvable(let host):
            "can't be resolved: \(host) has no address. Correct the name, or use the IP address."
        case .lookupTimedOut(let host):
            "can't be resolved: the lookup of \(host) got no answer in time. Check the name and the DNS server."
        case .tls(let fault): "failed the TLS handshake: \(fault)."
        case .handshakeTimedOut:
            "accepts connections but did not answer the TLS handshake within \(formattedDuration). "
                + "The server is frozen, or the port does not use TLS: try without --tls."
        case .closedByPeer: closedByPeerExplanation
        case .replyTimedOut:
            "accepts connections but answered \(replies.count) of \(commandCount) commands within \(formattedDuration). "
                + "The server is frozen or busy\(replies.isEmpty ? ", or this is not Redis" : ""): "
                + "look at its log and its process state."
        case .protocolViolation(let offset, let what):
            "does not speak RESP: byte \(offset): \(what). Check that this is the client port of a server."
        case .tooMuchData:
            "was disconnected: it sent more than \(ReplyQueue.maxBatchBytes >> 20) MB for \(commandCount) commands, or unsolicited data. "
                + "Check that this is the client port of a server."
        case .wouldWrite(let command):
            "was not sent \(command): it could change something, and this connection is read-only."
        case .tooManyFileDescriptors:
            "could not be asked: this process can't open more files. Raise the limit with ulimit -n."
        case .cancelled: "was only partly queried: interrupted."
        case .alreadyClosed: "can no longer be queried: the connection was closed. Connect again."
        case .noTunnel(let reason): "can't be reached: \(reason)"
        case .other(let text): "could not be asked: \(text)."
        }
    }

    private var closedByPeerExplanation: String {
        let progress = commandCount > 0 ? " after \(replies.count) of \(commandCount) replies" : ""
        let start = "closed the connection\(progress)"
        guard let serverError else {
            // A TLS port closes the connection when it receives a plain-text command.
            let hint = replies.isEmpty && !usesTLS ? "If the port requires TLS, use --tls. " : ""
            return "\(start). \(hint)It may have been stopped or restarted, or killed this client: look at its log."
        }
        return "\(start), saying “\(serverError)”. \(remedy(serverError.description))"
    }

    private func remedy(_ said: String) -> String {
        if said.contains("max number of clients") {
            return "Raise maxclients there, or find out who holds so many connections."
        }
        if said.hasPrefix("DENIED") { return "Connect from that machine itself, or set a password there." }
        return "Look at its log."
    }

    private var formattedDuration: String {
        milliseconds < 10_000 ? "\(Int(milliseconds)) ms" : "\(Int(milliseconds / 1000)) s"
    }
}

/// Lets fewer SSH handshakes run at once after a server has dropped one.
///
/// sshd drops connections above `MaxStartups`, by default from the tenth, and all hosts behind a bastion share its limit.
actor SSHHandshakes {
    static let shared = SSHHandshakes()
    static let maxAttempts = 5

    private var limit = Int.max
    private var running = 0
    private var waiting: [CheckedContinuation<Void, Never>] = []

    /// Whether ssh has only said that the connection was closed before the key exchange.
    static func wasDropped(errorLines: [Substring]) -> Bool {
        let signs = ["exchange_identification", "Connection closed by", "Connection reset by", "MaxStartups"]
        return !errorLines.isEmpty && errorLines.allSatisfy { line in signs.contains { line.contains($0) } }
    }

    /// Waits until another handshake may begin.
    func begin() async {
        if running < limit { running += 1 } else { await withCheckedContinuation { waiting.append($0) } }
    }

    func end(wasDropped: Bool) {
        running -= 1
        if wasDropped {
            limit = max(1, min(limit, running / 2))
        } else if running == 0, waiting.isEmpty {
            limit = .max
        } else if limit < .max {
            // A single host that drops every connection must not slow down the others for good.
            limit += 1
        }
        while running < limit, !waiting.isEmpty {
            running += 1
            waiting.removeFirst().resume()
        }
    }
}

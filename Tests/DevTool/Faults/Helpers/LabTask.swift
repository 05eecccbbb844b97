/// The job of a lab helper process, which runs alongside the servers for as long as a fault lasts.
enum LabTask: Codable, Sendable {
    case work(LabWork)
    case proxy(BusProxy)
    case application(LabApplication)

    /// Runs until the process is killed; returns only if a proxy cannot listen on its port.
    func run() {
        switch self {
        case .work(let work): work.run()
        case .proxy(let proxy): proxy.run()
        case .application(let application): application.run()
        }
    }
}

/// Commands that a client of the lab sends again and again.
struct LabWork: Codable, Sendable {
    var host: String
    var port: Int
    /// One round, sent as one batch.
    ///
    /// `{n}` becomes a number that grows, `{x1000}` a text of that many bytes.
    var commands: [[String]]
    /// Rounds in one write.
    var rounds = 1
    /// Seconds between two writes; nil: send once and stay connected.
    var every: Double?
    var connections = 1
    /// A new connection for each write.
    var reconnects = false
    /// Whether the client reads its replies.
    var reads = true
    /// Whether each connection authenticates with the lab's usual password.
    var authenticates = false
}

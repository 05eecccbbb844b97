import Glibc

/// A listener that never accepts and whose queue is full: the kernel drops further connection attempts.
package struct FullAcceptQueue: Sendable {
    package let port: Int
    private let descriptors: [CInt]

    package init(port: Int) throws {
        self.port = port
        let listener = LoopbackSocket.make()
        guard LoopbackSocket.bind(listener, port: port), listen(listener, 0) == 0 else {
            throw TestError("can't listen on port \(port)")
        }
        // A backlog of 0 still holds one connection; more attempts than that stay half open.
        let clients = (0..<4).map { _ in
            let client = LoopbackSocket.make(CInt(SOCK_NONBLOCK.rawValue))
            _ = LoopbackSocket.connect(client, port: port)
            return client
        }
        descriptors = [listener] + clients
        BusyHost.addSilentPort(port)
    }

    /// Whether a client other than those that fill the queue is trying to connect.
    package func hasAttempt() throws -> Bool { try Ports.connectionCount(to: port) >= descriptors.count }

    package func close() {
        BusyHost.removeSilentPort(port)
        for descriptor in descriptors { Glibc.close(descriptor) }
    }
}

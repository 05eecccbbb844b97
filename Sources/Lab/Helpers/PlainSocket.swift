import Foundation

/// A blocking TCP socket on this host: all that a load or a proxy of the lab needs.
struct PlainSocket: Sendable {
    static let loopback = "127.0.0.1"

    let descriptor: Int32

    static func connect(_ port: Int) -> PlainSocket? {
        let socket = PlainSocket(descriptor: Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0))
        guard socket.descriptor >= 0 else { return nil }
        let code = withAddress(port, host: loopback) { Glibc.connect(socket.descriptor, $0, $1) }
        guard code == 0 else {
            socket.close()
            return nil
        }
        return socket
    }

    static func listen(_ port: Int, at host: String = loopback, backlog: Int32) -> PlainSocket? {
        let socket = PlainSocket(descriptor: Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0))
        // Like a server, allow binding while earlier connections are in TIME_WAIT.
        var reuse: Int32 = 1
        setsockopt(socket.descriptor, SOL_SOCKET, SO_REUSEADDR, &reuse, socklen_t(MemoryLayout<Int32>.size))
        guard withAddress(port, host: host, body: { bind(socket.descriptor, $0, $1) }) == 0,
            Glibc.listen(socket.descriptor, backlog) == 0
        else {
            socket.close()
            return nil
        }
        return socket
    }

    func accept() -> PlainSocket? {
        let other = Glibc.accept(descriptor, nil, nil)
        return other < 0 ? nil : PlainSocket(descriptor: other)
    }

    /// Returns false if the peer has disconnected.
    func send(_ bytes: [UInt8]) -> Bool {
        var sent = 0
        while sent < bytes.count {
            let count = bytes.withUnsafeBytes { buffer in
                buffer.baseAddress.map { Glibc.send(descriptor, $0 + sent, bytes.count - sent, Int32(MSG_NOSIGNAL)) }
                    ?? 0
            }
            guard count > 0 else { return false }
            sent += count
        }
        return true
    }

    /// Reads up to 64 KiB; returns nil on EOF or error, and an empty array on timeout.
    func receive(within milliseconds: Int32 = -1) -> [UInt8]? {
        var waiting = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        guard poll(&waiting, 1, milliseconds) > 0 else { return [] }
        let bytes = [UInt8](unsafeUninitializedCapacity: 65_536) { buffer, count in
            count = max(0, recv(descriptor, buffer.baseAddress, buffer.count, 0))
        }
        return bytes.isEmpty ? nil : bytes
    }

    /// Shuts down both directions, which wakes any thread that is blocked on the socket.
    func shut() { shutdown(descriptor, Int32(SHUT_RDWR)) }

    func close() { Glibc.close(descriptor) }

    private static func withAddress(_ port: Int, host: String, body: (UnsafePointer<sockaddr>, socklen_t) -> Int32)
        -> Int32
    {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = inet_addr(host)
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }
}

package import Glibc

/// A blocking TCP socket on this host.
package struct PlainSocket: Sendable {
    package static let loopback = "127.0.0.1"

    package let descriptor: Int32

    package init(descriptor: Int32) { self.descriptor = descriptor }

    package static func listen(_ port: Int, at host: String = loopback, backlog: Int32) -> PlainSocket? {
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

    package func close() { Glibc.close(descriptor) }

    package static func withAddress(_ port: Int, host: String, body: (UnsafePointer<sockaddr>, socklen_t) -> Int32)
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

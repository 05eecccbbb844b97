import Foundation
import Lab

extension PlainSocket {
    /// - Parameter source: the local address that the server sees; nil lets the kernel choose.
    static func connect(_ port: Int, at host: String, from source: String? = nil) -> PlainSocket? {
        let socket = PlainSocket(descriptor: Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0))
        guard socket.descriptor >= 0 else { return nil }
        let isBound = source.map { withAddress(0, host: $0) { bind(socket.descriptor, $0, $1) } == 0 } ?? true
        guard isBound, withAddress(port, host: host, body: { Glibc.connect(socket.descriptor, $0, $1) }) == 0 else {
            socket.close()
            return nil
        }
        return socket
    }

    func accept() -> PlainSocket? {
        let other = Glibc.accept(descriptor, nil, nil)
        return other < 0 ? nil : PlainSocket(descriptor: other)
    }

    /// The IPv4 address of the other end.
    var peerHost: String? {
        var address = sockaddr_in()
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let code = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { getpeername(descriptor, $0, &length) }
        }
        guard code == 0 else { return nil }
        return withUnsafeBytes(of: address.sin_addr) { $0.map(String.init).joined(separator: ".") }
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
}

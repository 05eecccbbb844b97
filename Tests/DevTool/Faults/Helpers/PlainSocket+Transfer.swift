import Foundation
import Lab

extension PlainSocket {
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
}

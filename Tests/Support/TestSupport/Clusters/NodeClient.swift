import Glibc
import NIOCore
package import RESP

/// A plain connection to one server, without an event loop and without the client under test.
package struct NodeClient: ~Copyable {
    private let descriptor: CInt
    /// The port or socket, for errors.
    private let peer: String
    private var parser = RESPParser()

    /// - Parameter password: sent by AUTH; that a server without a password refuses it does no harm.
    /// - Parameter address: in host byte order; one of loopback that is not 127.0.0.1.
    /// - Parameter source: likewise, the address that the server sees.
    package init(
        port: Int,
        user: String? = nil,
        password: String? = nil,
        address: UInt32 = 0x7F00_0001,
        source: UInt32? = nil
    ) throws {
        peer = "port \(port)"
        descriptor = LoopbackSocket.make()
        setTimeout(BusyHost.replyTimeout(port: port))
        if let source, !LoopbackSocket.bind(descriptor, port: 0, address: source) {
            throw TestError("can't bind to the address \(source)")
        }
        guard LoopbackSocket.connect(descriptor, port: port, address: address) else {
            throw TestError("can't connect to port \(port)")
        }
        if let password { _ = try send([["AUTH", user, password].compactMap(\.self)]) }
    }

    /// Connects to a Unix socket, which works whatever the server's ports and TLS settings are.
    package init(socket path: String) throws {
        peer = path
        descriptor = socket(AF_UNIX, CInt(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        setTimeout(BusyHost.timeout)
        let address = try SocketAddress(unixDomainSocketPath: path)
        guard address.withSockAddr({ [descriptor] in connect(descriptor, $0, socklen_t($1)) }) == 0 else {
            throw TestError("can't connect to \(path)")
        }
    }

    deinit { close(descriptor) }

    private func setTimeout(_ timeout: Duration) {
        var limit = timeval(tv_sec: Int(timeout.components.seconds), tv_usec: 0)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
    }

    /// Sends all commands at once and reads their replies; an error reply is a reply.
    package mutating func send(_ commands: [[String]]) throws -> [RESPValue] {
        var text = ""
        for argv in commands {
            text += "*\(argv.count)\r\n"
            for word in argv { text += "$\(word.utf8.count)\r\n\(word)\r\n" }
        }
        let bytes = Array(text.utf8)
        var sent = 0
        while sent < bytes.count {
            let count = bytes[sent...].withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, CInt(MSG_NOSIGNAL))
            }
            guard count > 0 else { throw ConnectionClosedError(peer: peer) }
            sent += count
        }
        var replies: [RESPValue] = []
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while replies.count < commands.count {
            if let value = try parser.nextValue() {
                replies.append(value)
                continue
            }
            let count = recv(descriptor, &chunk, chunk.count, 0)
            // A call with a timeout is not restarted, even after the SIGCHLD of another test's process.
            if count < 0, errno == EINTR { continue }
            if count == 0 || count < 0 && errno == ECONNRESET { throw ConnectionClosedError(peer: peer) }
            guard count > 0 else { throw TestError("\(peer) does not answer \(commands[replies.count])") }
            parser.append(chunk[..<count])
        }
        return replies
    }
}

/// A server has closed the connection of a ``NodeClient`` before its last reply.
struct ConnectionClosedError: Error, CustomStringConvertible {
    let peer: String

    var description: String { "\(peer) closed the connection" }
}

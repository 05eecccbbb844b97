import Foundation
import Glibc
package import SystemPackage

/// A loopback port that starts a process for each connection, with the socket as its input and output, as inetd does.
package struct ProcessListener: Sendable {
    package let port: Int
    private let socket: Int32

    /// - Parameter command: an executable in the search path that exits on EOF, and its arguments.
    package init(_ command: [String]) throws(Errno) {
        let socket = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard socket >= 0 else { throw Errno(rawValue: errno) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isListening = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, size) == 0 && listen(socket, 64) == 0 && getsockname(socket, $0, &size) == 0
            }
        }
        guard isListening else {
            defer { close(socket) }
            throw Errno(rawValue: errno)
        }
        self.socket = socket
        port = Int(address.sin_port.bigEndian)
        let environment = Environment.withoutPasswords
        Thread.detachNewThread { Self.serve(socket, command: command, environment: environment) }
    }

    /// Stops listening; established connections stay open.
    package func stop() { shutdown(socket, Int32(SHUT_RDWR)) }

    private static func serve(_ socket: Int32, command: [String], environment: [String: String]) {
        defer { close(socket) }
        while true {
            let connection = accept(socket, nil, nil)
            if connection < 0, errno == EINTR || errno == ECONNABORTED { continue }
            guard connection >= 0 else { return }
            // If it can't be started, the connection closes, and the caller reports that.
            _ = try? ChildProcess(
                command,
                environment: environment,
                input: connection,
                output: connection,
                signals: .detached
            )
            close(connection)
        }
    }
}

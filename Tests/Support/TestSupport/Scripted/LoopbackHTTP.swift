import Glibc

/// A page of a server on 127.0.0.1, without a library that could hide what is on the wire.
package enum LoopbackHTTP {
    /// Status and body; nil while nobody listens.
    package static func get(
        _ path: String,
        port: Int,
        headers: [String] = ["Host: 127.0.0.1"]
    ) -> (status: Int, head: String, body: String)? {
        let descriptor = LoopbackSocket.make()
        defer { close(descriptor) }
        guard LoopbackSocket.connect(descriptor, port: port) else { return nil }
        let lines = ["GET \(path) HTTP/1.1"] + headers + ["Connection: close", "", ""]
        let request = Array(lines.joined(separator: "\r\n").utf8)
        guard send(descriptor, request, request.count, CInt(MSG_NOSIGNAL)) == request.count else { return nil }
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = recv(descriptor, &chunk, chunk.count, 0)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { break }
            bytes += chunk[..<count]
        }
        let text = String(decoding: bytes, as: UTF8.self)
        guard let end = text.firstRange(of: "\r\n\r\n"), let status = text.split(separator: " ").dropFirst().first
        else { return nil }
        return (Int(status) ?? 0, String(text[..<end.lowerBound]), String(text[end.upperBound...]))
    }
}

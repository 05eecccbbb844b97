package import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import Platform
import ServerConnection

/// A request without its body: this server is read-only.
package struct HTTPRequest: Sendable {
    package let method: String
    package let path: String
    package let query: [String: String]
    /// Header values, keyed by lowercased name.
    package let headers: [String: String]

    package init(method: String, uri: String, headers: [String: String]) {
        self.method = method
        self.headers = headers
        let parts = uri.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        path = parts.first.map(String.init) ?? "/"
        let pairs = (parts.count > 1 ? parts[1] : "").split(separator: "&").map { pair in
            let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map {
                $0.replacing("+", with: " ").removingPercentEncoding ?? ""
            }
            return (sides[0], sides.count > 1 ? sides[1] : "")
        }
        query = Dictionary(pairs) { $1 }
    }
}

package struct HTTPResponse: Sendable {
    package enum Body: Sendable {
        case data(Data)
        /// Sent in chunks until the stream ends or the client disconnects.
        case stream(AsyncStream<Data>)
    }

    package var status: Int
    package var headers: [(name: String, value: String)]
    package var body: Body

    package init(_ status: Int = 200, type: String, data: Data) {
        self.status = status
        headers = [("Content-Type", type)]
        body = .data(data)
    }

    package init(_ status: Int, text: String) {
        self.init(status, type: "text/plain; charset=utf-8", data: Data((text + "\n").utf8))
    }
}

/// A small HTTP/1.1 server for a few readers: bounded in connections, header size and idle time.
///
/// SwiftNIO parses the requests (RFC 9112). Only `init` throws, if it can't listen; a failed connection is closed.
package struct HTTPServer: Sendable {
    private typealias ResponsePart = HTTPPart<HTTPResponseHead, ByteBuffer>
    private typealias Connection = NIOAsyncChannel<HTTPServerRequestPart, ResponsePart>

    /// Maximum concurrent clients; further ones are rejected.
    private static let maxConnections = 128
    /// Clients idle for this long are disconnected.
    private static let timeout = TimeAmount.seconds(60)

    private let listener: NIOAsyncChannel<Connection, Never>

    /// Binds the listening socket; call `run` to serve requests.
    package init(host: String, port: Int) async throws {
        listener = try await ServerBootstrap(group: EventLoops.shared)
            .serverChannelOption(.backlog, value: 64)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .bind(host: host, port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    try pipeline.addHandler(IdleStateHandler(allTimeout: Self.timeout))
                    try pipeline.configureHTTPServerPipeline()
                    try pipeline.addHandler(HTTPBodyHandler<HTTPServerRequestPart, HTTPResponseHead>())
                    return try Connection(wrappingChannelSynchronously: channel)
                }
            }
    }

    /// The bound port, useful if port 0 was requested.
    package var port: Int { listener.channel.localAddress?.port ?? 0 }

    /// Serves requests until the task is cancelled.
    package func run(_ answer: @escaping @Sendable (HTTPRequest) async -> HTTPResponse) async {
        let count = ConnectionCount()
        await withDiscardingTaskGroup { group in
            do {
                try await listener.executeThenClose { connections in
                    for try await connection in connections {
                        group.addTask {
                            if await count.enter(Self.maxConnections) {
                                try? await Self.serve(connection, answer: answer)
                            } else {
                                try? await connection.executeThenClose { _, _ in }
                            }
                            await count.leave()
                        }
                    }
                }
            } catch {
                Warnings.report("the web server has stopped", error: error)
            }
            group.cancelAll()
        }
    }

    private actor ConnectionCount {
        private var count = 0

        func enter(_ maxCount: Int) -> Bool {
            count += 1
            return count <= maxCount
        }

        func leave() { count -= 1 }
    }

    private static func serve(
        _ connection: Connection,
        answer: @Sendable (HTTPRequest) async -> HTTPResponse
    ) async throws {
        try await connection.executeThenClose { parts, out in
            var head: HTTPRequestHead?
            for try await part in parts {
                switch part {
                case .head(let next): head = next
                case .body: break
                case .end:
                    guard let requestHead = head else { return }
                    head = nil
                    let names = requestHead.headers.map { ($0.name.lowercased(), $0.value) }
                    let request = HTTPRequest(
                        method: requestHead.method.rawValue,
                        uri: requestHead.uri,
                        headers: Dictionary(names) { first, _ in first }
                    )
                    try await send(await answer(request), to: requestHead, out: out)
                    guard requestHead.isKeepAlive else { return }
                }
            }
        }
    }

    private static func send(
        _ response: HTTPResponse,
        to request: HTTPRequestHead,
        out: NIOAsyncChannelOutboundWriter<ResponsePart>
    ) async throws {
        var headers = HTTPHeaders(response.headers.map { ($0.name, $0.value) })
        if case .data(let data) = response.body { headers.add(name: "Content-Length", value: "\(data.count)") }
        let status = HTTPResponseStatus(statusCode: response.status)
        try await out.write(.head(HTTPResponseHead(version: request.version, status: status, headers: headers)))
        switch response.body {
        case .data(let data):
            if request.method != .HEAD { try await out.write(.body(ByteBuffer(bytes: data))) }
        case .stream(let pieces):
            for await piece in pieces { try await out.write(.body(ByteBuffer(bytes: piece))) }
        }
        try await out.write(.end(nil))
    }
}

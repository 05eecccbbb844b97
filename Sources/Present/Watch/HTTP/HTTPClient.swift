import ClusterModel
package import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import ServerConnection

/// A minimal HTTP/1.1 client that posts JSON alerts to one URL and follows no redirects.
///
/// It throws for an invalid URL, a failed connection, and any status other than 2xx.
package struct HTTPClient: Sendable {
    /// Why delivery failed, without the password that an address may hold.
    package struct DeliveryError: Error, CustomStringConvertible {
        package let description: String
    }

    private let host: String
    private let port: Int
    private let path: String
    private let tls: NIOSSLContext?
    private let authorization: String?

    /// - Parameter url: `http://HOST:PORT/PREFIX` or https; a user and a password in it become basic authentication.
    package init(_ url: String, path: String) throws {
        guard let parts = URLComponents(string: url), let host = parts.host, !host.isEmpty,
            let scheme = parts.scheme, ["http", "https"].contains(scheme)
        else { throw DeliveryError(description: "expected an address like http://HOST:PORT") }
        self.host = host.trimmingCharacters(in: ["[", "]"])
        port = parts.port ?? (scheme == "https" ? 443 : 80)
        let prefix = parts.percentEncodedPath
        self.path = (prefix.hasSuffix("/") ? String(prefix.dropLast()) : prefix) + path
        tls = try scheme == "https" ? NIOSSLContext(configuration: .makeClientConfiguration()) : nil
        authorization = parts.user.map { "Basic " + Data("\($0):\(parts.password ?? "")".utf8).base64EncodedString() }
    }

    /// The value of the Host header, which has an IPv6 address in brackets (RFC 9110, section 7.2).
    var authority: String { Endpoint(host: host, port: port).description }

    /// Sends JSON; any status but 2xx is an error.
    package func post(_ json: Data) async throws {
        let channel = try await ClientBootstrap(group: EventLoops.shared).connectTimeout(.seconds(5))
            .connect(host: host, port: port) { [host, tls] channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    if let tls {
                        let isName = (try? SocketAddress(ipAddress: host, port: 0)) == nil
                        try pipeline.addHandler(NIOSSLClientHandler(context: tls, serverHostname: isName ? host : nil))
                    }
                    try pipeline.addHandler(IdleStateHandler(allTimeout: .seconds(10)))
                    try pipeline.addHTTPClientHandlers()
                    try pipeline.addHandler(HTTPBodyHandler<HTTPClientResponsePart, HTTPRequestHead>())
                    return try NIOAsyncChannel<HTTPClientResponsePart, HTTPPart<HTTPRequestHead, ByteBuffer>>(
                        wrappingChannelSynchronously: channel
                    )
                }
            }
        try await channel.executeThenClose { parts, out in
            var headers = HTTPHeaders([
                ("Host", authority), ("Content-Type", "application/json"), ("Connection", "close"),
                ("Content-Length", "\(json.count)"),
            ])
            if let authorization { headers.add(name: "Authorization", value: authorization) }
            try await out.write(.head(HTTPRequestHead(version: .http1_1, method: .POST, uri: path, headers: headers)))
            try await out.write(.body(ByteBuffer(bytes: json)))
            try await out.write(.end(nil))
            var status: HTTPResponseStatus?
            var message = ""
            for try await part in parts {
                switch part {
                case .head(let head): status = head.status
                case .body(let buffer) where message.utf8.count < 300: message += String(buffer: buffer)
                case .body: break
                case .end:
                    let code = status?.code ?? 0
                    guard code / 100 != 2 else { return }
                    throw DeliveryError(description: "\(authority) returned HTTP \(code): \(message.prefix(300))")
                }
            }
            throw DeliveryError(description: "\(authority) closed the connection without a response")
        }
    }
}

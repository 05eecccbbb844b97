import ClusterModel
import Foundation

/// Decides who may read the site of a watch.
///
/// With a token, a request needs that token or the cookie of a login. Without a token, a request must name a loopback
/// host, so that no page from elsewhere can read the site through the visitor's browser.
struct SiteAccess {
    private static let cookiePrefix = "rcdoctor="

    /// The SHA-256 digest of the token, which is also the value of the cookie; nil if there is no token.
    private let tokenDigest: String?

    init(token: String?) {
        tokenDigest = token.map { SHA256.hex($0.utf8) }
    }

    func isAuthorized(_ request: HTTPRequest) -> Bool {
        guard let tokenDigest else { return Self.namesLoopbackHost(request) }
        return Self.hasToken(request, withDigest: tokenDigest) || Self.hasCookie(request, withValue: tokenDigest)
    }

    /// The response to a request that is not authorized.
    var refusal: HTTPResponse {
        if tokenDigest == nil { return HTTPResponse(403, text: "request this page at a loopback address") }
        return HTTPResponse(401, text: "send the token: Authorization: Bearer TOKEN")
    }

    /// The response to an authorized login, which sets a cookie so that the token never appears in a URL.
    var loginResponse: HTTPResponse {
        var response = HTTPResponse(200, text: "welcome").withSecurityHeaders
        if let tokenDigest {
            let cookie = "\(Self.cookiePrefix)\(tokenDigest); HttpOnly; SameSite=Strict; Path=/"
            response.headers.append(("Set-Cookie", cookie))
        }
        return response
    }

    private static func namesLoopbackHost(_ request: HTTPRequest) -> Bool {
        guard let host = request.headers["host"] else { return false }
        // The header may omit the port.
        guard let endpoint = Endpoint(host) ?? Endpoint("\(host):80") else { return false }
        return endpoint.isLoopback
    }

    private static func hasToken(_ request: HTTPRequest, withDigest digest: String) -> Bool {
        guard let header = request.headers["authorization"] else { return false }
        let token = header.replacing("Bearer ", with: "", maxReplacements: 1)
        return isEqualInConstantTime(SHA256.hex(token.utf8), digest)
    }

    private static func hasCookie(_ request: HTTPRequest, withValue expected: String) -> Bool {
        guard let header = request.headers["cookie"] else { return false }
        let cookies = header.split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }
        for cookie in cookies where cookie.hasPrefix(cookiePrefix) {
            let value = String(cookie.dropFirst(cookiePrefix.count))
            if isEqualInConstantTime(value, expected) { return true }
        }
        return false
    }

    /// Compares all bytes, so that the time of a response does not reveal the position of the first difference.
    private static func isEqualInConstantTime(_ left: String, _ right: String) -> Bool {
        guard left.utf8.count == right.utf8.count else { return false }
        var differingBits: UInt8 = 0
        for (leftByte, rightByte) in zip(left.utf8, right.utf8) { differingBits |= leftByte ^ rightByte }
        return differingBits == 0
    }
}

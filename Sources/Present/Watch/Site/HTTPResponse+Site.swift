import Foundation
import Reports

extension HTTPResponse {
    private static let contentSecurityPolicy =
        "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self' data:; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

    /// A successful response with the security headers of the site.
    static func content(_ data: Data, type: String) -> HTTPResponse {
        HTTPResponse(type: type, data: data).withSecurityHeaders
    }

    static func json(_ value: some Encodable) throws -> HTTPResponse {
        content(try JSONText.line(value), type: "application/json")
    }

    var withSecurityHeaders: HTTPResponse {
        var response = self
        response.headers += [
            ("Content-Security-Policy", Self.contentSecurityPolicy),
            ("X-Content-Type-Options", "nosniff"),
            ("Referrer-Policy", "no-referrer"),
            ("Cache-Control", "no-store"),
        ]
        return response
    }
}

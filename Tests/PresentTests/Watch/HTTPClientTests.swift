import Foundation
import Testing

@testable import Watch

struct HTTPClientTests {
    @Test("the Host header has an IPv6 address in brackets", arguments: ["[::1]:9093", "10.0.0.5:9093", "alerts:9093"])
    func hostHeader(authority: String) throws {
        #expect(try HTTPClient("http://\(authority)", path: "/").authority == authority)
    }
}

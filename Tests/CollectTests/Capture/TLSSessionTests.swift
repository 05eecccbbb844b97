import TestSupport
import Testing

@testable import Capture

@Suite struct TLSSessionTests {
    private static let hello: [UInt8] = [0x16, 3, 1, 0, 4, 1, 0, 0, 0]
    private static let answer: [UInt8] = [0x16, 3, 3, 0, 4, 2, 0, 0, 0]

    private static func encrypted(_ count: UInt8) -> [UInt8] {
        [0x17, 3, 3, 0, count] + repeatElement(7, count: Int(count))
    }

    /// Client and server send these by turns.
    private func refusal(_ flights: [UInt8]...) -> String? {
        var session = TLSSession()
        for (turn, bytes) in flights.enumerated() { session.receive(turn % 2, bytes: bytes, count: bytes.count) }
        return session.refusal.map { "\($0.direction): \($0.alert)" }
    }

    @Test("an alert within the handshake is a refusal, encrypted or not")
    func refused() {
        #expect(refusal(Self.hello, Self.answer, [0x15, 3, 3, 0, 2, 2, 45]) == "0: certificate expired")
        #expect(
            refusal(Self.hello, Self.answer, Self.encrypted(69), Self.encrypted(19))?.hasPrefix("1: certificate")
                == true
        )
    }

    @Test("the alert that ends a working connection is not")
    func closed() {
        #expect(refusal(Self.hello, Self.answer, Self.encrypted(69), Self.encrypted(250), Self.encrypted(19)) == nil)
        #expect(refusal(Self.encrypted(31), Self.encrypted(24), Self.encrypted(19)) == nil)
    }

    @Test("after a HelloRetryRequest the handshake begins again")
    func retried() {
        let random: [UInt64] = [0xCF21_AD74_E59A_6111, 0xBE1D_8C02_1E65_B891]
        let retry: [UInt8] = [0x16, 3, 3, 0, 22, 2, 0, 0, 18, 3, 3] + random.flatMap { BusPacketBuilder.big($0) }
        let again: [UInt8] = [0x14, 3, 3, 0, 1, 1] + Self.hello
        #expect(refusal(Self.hello, retry, again, Self.answer, Self.encrypted(69), Self.encrypted(19)) != nil)
        #expect(
            refusal(Self.hello, retry, again, Self.answer, Self.encrypted(69), Self.encrypted(250), Self.encrypted(19))
                == nil
        )
    }
}

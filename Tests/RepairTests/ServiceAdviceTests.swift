import Testing

@testable import RepairPlanning

@Suite struct ServiceAdviceTests {
    @Test("what CONFIG SET would do is a setting of the service, and nothing is written to a file there")
    func settings() {
        let text = """
            Set a limit:
              redis-cli -u redis://db:6379 CONFIG SET timeout 300
              redis-cli -u redis://db:6379 CONFIG REWRITE
            """
        #expect(
            ServiceAdvice.adapted(text, to: "Upstash") == "Set a limit:\n  in the settings of Upstash: timeout 300"
        )
    }

    @Test("an undo stays an undo, and more memory means a larger node")
    func proseAndMemory() {
        #expect(ServiceAdvice.adapted("Undo: CONFIG SET timeout 0", to: "Upstash") == "Undo: set timeout 0")
        #expect(
            ServiceAdvice.adapted("  redis-cli CONFIG SET maxmemory BYTES", to: "Upstash").hasSuffix(
                "a larger node size"
            )
        )
    }
}

import Glibc
import Platform
import Testing

@Suite struct ExternalProgramTests {
    @Test("both streams and the status are returned, and a missing executable is an error")
    func streams() async throws {
        let script = "echo out; echo err >&2; exit 3"
        let result = try await ExternalProgram.shell(script).run()
        #expect(result.status == 3 && result.text == "out\n" && result.lastError == "err")
        #expect(try await ExternalProgram.shell(script, output: .combined).run().text == "out\nerr\n")
        #expect(throws: SystemError.self) { try ExternalProgram.utility(["/nowhere"]).runBlocking() }
    }

    @Test("an input may be larger than a pipe, and need not be read")
    func input() async throws {
        let input = [UInt8](repeating: 65, count: 300_000)
        #expect(try await ExternalProgram.shell("cat", input: input).run().output.count == input.count)
        #expect(try await ExternalProgram.shell("true", input: input).run().status == 0)
    }

    @Test("a timeout, too much output and cancellation each kill it")
    func limits() async throws {
        let late = try await ExternalProgram(["sleep", "1000"], output: .discarded, timeout: .milliseconds(10)).run()
        #expect(late.status == nil && late.isTimedOut)
        #expect(try await ExternalProgram.shell("exec yes").run().status == nil)
        let task = Task { try await ExternalProgram.shell("exec sleep 1000").run() }
        task.cancel()
        #expect(try await task.value.status == nil)
    }

    @Test("a process that a script leaves running is not waited for")
    func daemon() async throws {
        let result = try await ExternalProgram.shell("sleep 1000 & printf $!").run()
        let daemon = try #require(Int32(result.text))
        #expect(kill(daemon, SIGKILL) == 0 && result.status == 0)
    }

    @Test("a script inherits no descriptors and no blocked signals")
    func inheritance() async throws {
        let descriptor = open("/dev/null", O_RDONLY)
        defer { close(descriptor) }
        #expect(try await ExternalProgram.shell("test -e /proc/$$/fd/\(descriptor)").run().status == 1)
        #expect(try await ExternalProgram.shell("kill -TERM $$").run().status == nil)
    }
}

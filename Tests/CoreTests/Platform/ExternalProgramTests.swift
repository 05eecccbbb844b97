import Foundation
import Platform
import SystemPackage
import TestSupport
import Testing

@Suite struct ExternalProgramTests {
    @Test("both streams and the status are returned")
    func streams() async throws {
        let script = "echo out; echo err >&2; exit 3"
        let result = try await ExternalProgram.shell(script).run()
        #expect(result.status == 3)
        #expect(result.text == "out\n")
        #expect(result.lastError == "err")
        #expect(try await ExternalProgram.shell(script, output: .combined).run().text == "out\nerr\n")
    }

    @Test("a missing executable is an error", arguments: ["/nowhere", "no-such-program"])
    func missing(executable: String) async {
        let error = await #expect(throws: Errno.self) {
            try await ExternalProgram([executable], timeout: nil).run()
        }
        #expect(error == .noSuchFileOrDirectory)
        #expect(throws: Errno.self) { try SystemUtility([executable]).run() }
    }

    @Test("an input may be larger than a pipe, and need not be read")
    func input() async throws {
        let input = [UInt8](repeating: 65, count: 300_000)
        #expect(try await ExternalProgram.shell("cat", input: input).run().output.count == input.count)
        #expect(try await ExternalProgram.shell("true", input: input).run().status == 0)
    }

    @Test("a timeout, too much output and cancellation each kill the program")
    func limits() async throws {
        let late = try await ExternalProgram(["sleep", "1000"], timeout: .seconds(900)).run(clock: VirtualClock())
        #expect(late.status == nil)
        #expect(late.isTimedOut)
        #expect(try await ExternalProgram.shell("exec yes").run().status == nil)
        let task = Task { try await ExternalProgram.shell("exec sleep 1000").run() }
        task.cancel()
        #expect(try await task.value.status == nil)
    }

    @Test("the operator's tool survives cancellation, and Ctrl-C does not reach a handler that the tool installs")
    func interruption() async throws {
        let script = """
            import os, signal, sys
            signal.signal(signal.SIGINT, lambda *_: sys.exit(1))
            if os.getpgrp() == \(getpgrp()): os.kill(os.getpid(), signal.SIGINT)
            print("finished")
            """
        let task = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return try await ExternalProgram(["python3", "-c", script], timeout: nil).run()
        }
        #expect(try await task.value.text == "finished\n")
    }

    @Test("variables with unusual names don't keep a tool from starting")
    func environment() async throws {
        let result = try await Environment.$variables.withValue(["2FA": "on", "app.mode": "test"]) {
            try await ExternalProgram(["/usr/bin/printenv", "app.mode"], timeout: nil).run()
        }
        #expect(result.text == "test\n")
    }

    @Test("a process that a script leaves running is not waited for")
    func daemon() async throws {
        let result = try await ExternalProgram.shell("sleep 1000 & printf $!").run()
        let daemon = try #require(Int32(result.text))
        #expect(kill(daemon, SIGKILL) == 0)
        #expect(result.status == 0)
    }

    @Test("a script inherits no descriptors and no blocked signals")
    func inheritance() async throws {
        let descriptor = open("/dev/null", O_RDONLY)
        defer { close(descriptor) }
        #expect(try await ExternalProgram.shell("test -e /proc/$$/fd/\(descriptor)").run().status == 1)
        #expect(try await ExternalProgram.shell("kill -TERM $$").run().status == nil)
    }

    @Test("utilities finish although their callers block all threads of the cooperative pool")
    func blockedPool() async {
        let numbers = Array(0..<ProcessInfo.processInfo.activeProcessorCount * 4).map { Int32($0 % 100) }
        let statuses = await numbers.concurrentMap { number in
            try? SystemUtility(["/bin/sh", "-c", "exit \(number)"], timeout: .seconds(120)).run().status
        }
        #expect(statuses == numbers)
    }

    @Test("a utility is killed at its timeout, and if it prints too much")
    func utilityLimits() throws {
        #expect(try SystemUtility(["sleep", "1000"], timeout: .milliseconds(1)).run().status == nil)
        #expect(try SystemUtility(["yes"], timeout: .seconds(1000)).run().status == nil)
    }
}

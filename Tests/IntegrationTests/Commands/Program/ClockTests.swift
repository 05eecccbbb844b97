import ClusterModel
import Foundation
import TestSupport
import Testing

/// A wall clock that jumps, simulated by a preloaded library.
@Suite(.scheduled, .requires(.compiler)) struct ClockTests {
    @Test("a clock that jumps a day back and forth at every call changes neither verdict nor timeouts")
    func jumps() async throws {
        try await with { directory, library in
            let script = ServerScript(port: 7_000)
            try await ScriptedNode.with(script.behaviour) { node in
                let run = try await scan(node, in: directory, adding: ["LD_PRELOAD": library, "CLOCK_JUMP": "86400"])
                let report = try ScanReport(run)
                #expect(try await run.exit == scan(node, in: directory, adding: [:]).exit, "\(run.text)")
                #expect(report.cluster.reachable == 1 && (0..<3600).contains(report.source.seconds), "\(run.text)")
            }
        }
    }

    @Test("the most recent scan is found even if the clock was a year ahead earlier")
    func order() async throws {
        try await with { directory, library in
            let script = ServerScript(port: 7_000)
            try await ScriptedNode.with(script.behaviour) { early in
                try await ScriptedNode.with(script.behaviour) { late in
                    _ = try await scan(
                        early,
                        in: directory,
                        adding: ["LD_PRELOAD": library, "CLOCK_AHEAD": "31536000"]
                    )
                    for _ in 0..<2 {
                        _ = try await scan(late, in: directory, adding: [:])
                        let query = try await directory.doctor(["query", "SELECT targets FROM run"])
                        #expect(query.output.contains("\(late.endpoint)"), "\(query.text)")
                    }
                }
            }
        }
    }

    private func scan(_ node: ScriptedNode, in directory: TemporaryDirectory, adding more: [String: String])
        async throws
        -> ProcessRun
    {
        try await directory.doctor(["scan", "\(node.endpoint)", "--format", "json", "--no-host"], environment: more)
    }

    private func with(_ body: (TemporaryDirectory, String) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("clock")
        defer { directory.remove() }
        try directory.write(Self.source, to: "clock.c")
        let library = directory.file("clock.so")
        try await SpawnedProcess.run(
            Requirement.compiler.path,
            arguments: ["-shared", "-fPIC", "-o", library, directory.file("clock.c"), "-ldl"],
            in: directory
        )
        try await body(directory, library)
    }

    /// CLOCK_AHEAD seconds are added always, CLOCK_JUMP seconds at every other call; the monotonic clock is left alone.
    private static let source = """
        #define _GNU_SOURCE
        #include <dlfcn.h>
        #include <stdlib.h>
        #include <sys/time.h>
        #include <time.h>
        static long shift(void) {
            static int looks;
            const char *ahead = getenv("CLOCK_AHEAD"), *jump = getenv("CLOCK_JUMP");
            return (ahead ? atol(ahead) : 0) + (jump && __atomic_add_fetch(&looks, 1, __ATOMIC_RELAXED) % 2 ? atol(jump) : 0);
        }
        int clock_gettime(clockid_t clock, struct timespec *time) {
            static int (*real)(clockid_t, struct timespec *);
            if (!real) real = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
            int result = real(clock, time);
            if (clock == CLOCK_REALTIME) time->tv_sec += shift();
            return result;
        }
        int gettimeofday(struct timeval *restrict time, void *restrict zone) {
            struct timespec now;
            clock_gettime(CLOCK_REALTIME, &now);
            time->tv_sec = now.tv_sec;
            time->tv_usec = now.tv_nsec / 1000;
            return 0;
        }
        time_t time(time_t *result) {
            struct timespec now;
            clock_gettime(CLOCK_REALTIME, &now);
            if (result) *result = now.tv_sec;
            return now.tv_sec;
        }

        """
}

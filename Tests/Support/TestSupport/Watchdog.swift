import Glibc

/// A shell that outlives this process, even after a crash, and kills the processes that it has left running.
///
/// They are recognized by a working directory or an output file in a ``TemporaryDirectory`` of this process.
enum Watchdog {
    /// Directories of this purpose are also removed; others may hold mounts, or logs to keep.
    static let serverDirectoryName = "servers"

    /// How the names of this process's temporary directories begin; the first use starts the watchdog.
    static let directoryPrefix = Result<String, any Error> {
        let prefix = "rcdoctor-" + String(Int.random(in: 1 << 25..<1 << 30), radix: 32)
        let script = """
            tail --pid=\(getpid()) -s 0.1 -f /dev/null || exit
            kill -9 $(find /proc/[0-9]*/cwd /proc/[0-9]*/fd/1 -maxdepth 0 -lname '*/\(prefix)-*' | cut -d/ -f3)
            for parent in /dev/shm "${TMPDIR:-/tmp}"; do rm -rf "$parent"/\(prefix)-\(serverDirectoryName)-*; done
            """
        _ = try SpawnedProcess("setsid", arguments: ["sh", "-c", script], output: "/dev/null")
        return prefix
    }
}

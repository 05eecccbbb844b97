import Foundation
import HostAccess
import Localization
import Platform

/// The limit of open files (`ulimit -n`) as a bound for sockets.
///
/// Exceeding the limit would make healthy nodes look unreachable.
enum FileLimit {
    /// Descriptors reserved for event loops, the store, the resolver and output files.
    private static let reserve = 28
    private static let minSockets = 4
    /// The descriptors that the smallest scan needs: eight for the event loops, `minSockets`, and a few spare.
    private static let minFree = 16

    /// Returns how many of the wanted sockets may be open at once, raising the soft limit if necessary.
    ///
    /// - Throws: a usage failure if the limit leaves no room for a scan.
    static func sockets(wanted: Int) throws -> Int {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return wanted }
        let taken = inherited + reserve
        let needed = rlim_t(wanted + taken + ExternalProgram.descriptors(forPrograms: HostAccess.maxConcurrency))
        if limit.rlim_cur < needed, limit.rlim_cur < limit.rlim_max {
            var raised = limit
            raised.rlim_cur = min(needed, limit.rlim_max)
            if setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &raised) == 0 { limit = raised }
        }
        let free = Int(clamping: limit.rlim_cur) - inherited
        guard free >= minFree else {
            let advised = wanted + taken
            throw CommandError(
                .usage,
                localized:
                    """
                    The limit of \(limit.rlim_cur) open files is too low to open connections. Raise it: \
                    ulimit -n \(advised)
                    """
            )
        }
        return min(wanted, max(minSockets, free - reserve))
    }

    /// Files that are open before the first connection: the standard streams, and what the parent left open.
    private static let inherited = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count) ?? 4
}

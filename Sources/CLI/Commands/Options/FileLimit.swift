import Foundation
import Localization

/// The limit of open files (`ulimit -n`) as a bound for sockets.
///
/// A socket that can't be opened here looks like a node that can't be reached, so the bound must hold.
enum FileLimit {
    /// Files that are opened later: event loops, the store, a resolver, files that are written.
    private static let reserve = 28
    private static let minSockets = 4
    /// What the smallest scan opens: eight files for the event loops, the fewest sockets, and a few more.
    private static let minFree = 16

    /// As many sockets as wanted, or as many as the limit allows; the soft limit is raised where that helps.
    ///
    /// - Throws: a usage failure if the limit leaves no room for a scan.
    static func sockets(wanted: Int) throws -> Int {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return wanted }
        let taken = inherited + reserve
        let needed = rlim_t(wanted + taken)
        if limit.rlim_cur < needed, limit.rlim_cur < limit.rlim_max {
            var raised = limit
            raised.rlim_cur = min(needed, limit.rlim_max)
            if setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &raised) == 0 { limit = raised }
        }
        let free = Int(clamping: limit.rlim_cur) - inherited
        guard free >= minFree else {
            let advised = wanted + taken
            throw Failure(
                .usage,
                localized:
                    """
                    The limit of \(limit.rlim_cur) open files leaves no room for connections. Raise it: \
                    ulimit -n \(advised)
                    """
            )
        }
        return min(wanted, max(minSockets, free - reserve))
    }

    /// Files that are open before the first connection: the standard streams, and what the parent left open.
    private static let inherited = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count) ?? 4
}

import Glibc

/// A CPU-time clock, for measuring work independently of the host's load.
package enum ThreadClock {
    /// This thread's CPU time, unaffected by other processes.
    package static var seconds: Double {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    }
}

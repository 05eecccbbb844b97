import Glibc

/// Measures work, however busy the machine is.
package enum ThreadClock {
    /// This thread's CPU time, unaffected by other processes.
    package static var seconds: Double {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    }
}

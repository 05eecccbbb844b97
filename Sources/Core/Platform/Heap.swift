import CMalloc

/// The settings of glibc's memory allocator; see mallopt(3).
package enum Heap {
    private static let mebibyte: Int32 = 1 << 20

    /// Applies the settings for all commands.
    ///
    /// Must run before any other thread starts, or that thread's heap would grow by one system call per page.
    package static func configureForProcess() {
        // Grow the heap in large steps, to save system calls.
        mallopt(M_TOP_PAD, 8 * mebibyte)
        // Tasks move between threads, and one arena can't reuse the free memory of another.
        mallopt(M_ARENA_MAX, 2)
    }

    /// Applies the settings for a command that scans and then exits, and so may keep the memory that it frees.
    package static func configureForScan() {
        // Keep freed memory for the next reply or query: fresh pages cost a tenth of a scan.
        mallopt(M_TRIM_THRESHOLD, 16 * mebibyte)
        // The store of a large cluster is one block, which grows without a copy once it is mapped.
        mallopt(M_MMAP_THRESHOLD, 2 * mebibyte)
    }

    /// Returns free memory to the system.
    package static func releaseFreeMemory() {
        malloc_trim(0)
    }
}

import Platform

/// The largest file on a nearly full disk, which is rarely one of the server's.
struct LargestFile {
    private(set) var path: String
    private(set) var bytes: Int
    /// The process that holds a deleted file open; the space is freed when it exits.
    private(set) var holder: String?

    /// - Parameter mount: where the disk is mounted.
    init?(below mount: String, of total: Int, files: FileTree) {
        let least = max(1 << 20, total / 20)
        var found: LargestFile?
        func consider(_ path: String, bytes: Int, holder: String?) {
            let largestBytes = found?.bytes ?? 0
            guard bytes >= least, bytes > largestBytes else { return }
            found = LargestFile(path: path, bytes: bytes, holder: holder)
        }
        // Search for one second only: a disk may hold millions of files.
        let large = [
            "1", "find", mount, "-xdev", "-type", "f", "-size", "+\(least >> 10)k", "-exec", "ls", "-ln", "{}", "+",
        ]
        for line in (files.output(of: "timeout", arguments: large) ?? "").split(separator: "\n") {
            // `-rw-r--r-- 1 0 0 53000000 Dec 17 22:10 /data/core.4711`
            let fields = line.split(separator: " ", maxSplits: 8)
            if fields.count == 9, let bytes = Int(fields[4]) { consider(String(fields[8]), bytes: bytes, holder: nil) }
        }
        let open = ["1", "find", "/proc", "-maxdepth", "3", "-path", "*/fd/*", "-lname", "\(mount)*(deleted)"]
        for line in (files.output(of: "timeout", arguments: open) ?? "").split(separator: "\n")
        where line.hasPrefix("/proc/") {
            let path = String(line)
            guard let bytes = (try? files.status(path))?.size, let link = files.link(path),
                // Memory-backed pseudo-files.
                !["/memfd:", "/dev/", "/SYSV"].contains(where: link.hasPrefix),
                let process = path.split(separator: "/").dropFirst().first
            else { continue }
            consider(
                String(link.dropLast(" (deleted)".count)),
                bytes: bytes,
                holder: files.line("/proc/\(process)/comm")
            )
        }
        guard let found else { return nil }
        self = found
    }

    private init(path: String, bytes: Int, holder: String?) {
        self.path = path
        self.bytes = bytes
        self.holder = holder
    }
}

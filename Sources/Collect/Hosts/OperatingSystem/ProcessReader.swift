import ClusterModel
import Facts
import Platform
import Synchronization

/// What the kernel knows about one server process.
final class ProcessReader: Sendable {
    private let files: FileTree
    private let users: UserTable
    /// Whether any process has transparent huge pages.
    private let hasHugePages: Bool
    /// The host's uptime, in seconds.
    private let uptime: Double?
    /// By the text of `/proc/PID/cgroup`, because servers often share their groups.
    private let groups = Mutex<[String: ControlGroup]>([:])

    init(files: FileTree) {
        self.files = files
        users = UserTable(files)
        hasHugePages = files.fields("/proc/meminfo")["AnonHugePages"] != 0
        uptime = files.line("/proc/uptime")?.split(separator: " ").first.flatMap { Double($0) }
    }

    /// - Parameter status: fields of the process's `status`.
    func fact(_ node: NodeName, pid: Int, host: String, status: [String: Int]) -> HostProcessFact {
        let directory = "/proc/\(pid)"
        let limits = (files.text(directory + "/limits") ?? "").utf8.split(separator: UInt8(ascii: "\n"))
        let open = limit("Max open files", in: limits)
        let group = controlGroup(of: pid)
        let stat = stat(directory)
        return HostProcessFact(
            node: node,
            host: host,
            pid: pid,
            executable: files.link(directory + "/exe"),
            user: status["Uid"].map { users.name(of: $0) ?? "\($0)" },
            rssBytes: status["VmRSS"],
            swapBytes: status["VmSwap"],
            hugeBytes: hugeBytes(directory),
            hugePagesOff: status["THP_enabled"].map { $0 == 0 },
            fileLimit: open?.soft,
            fileLimitHard: open?.hard,
            openFiles: files.descriptorCount(of: pid),
            oomScoreAdjust: files.integer(directory + "/oom_score_adj"),
            cgroupLimitBytes: group.memoryLimit,
            cgroupUsedBytes: group.memory,
            cgroupOomKills: group.kills,
            startedSeconds: stat.started.flatMap(seconds),
            workingDirectory: files.link(directory + "/cwd"),
            stopped: stat.state.map { $0 == "T" || $0 == "t" },
            frozen: group.isFrozen,
            processLimit: limit("Max processes", in: limits)?.soft,
            fileSizeLimit: limit("Max file size", in: limits)?.soft,
            addressLimit: limit("Max address space", in: limits)?.soft,
            taskLimit: group.taskLimit,
            tasks: group.tasks,
            cpuLimit: group.quota?.percent,
            throttledPercent: throttledPercent(of: group, server: pid),
            waitsIn: files.line(directory + "/wchan"),
            cpus: cpus(directory),
            argumentBytes: stat.argumentBytes
        )
    }

    private func controlGroup(of pid: Int) -> ControlGroup {
        let membership = files.text("/proc/\(pid)/cgroup") ?? ""
        if let known = groups.withLock({ $0[membership] }) { return known }
        let group = ControlGroup(files: files, membership: membership)
        groups.withLock { $0[membership] = group }
        return group
    }

    /// The percentage of periods in which the group's long-running processes used up its CPU quota.
    ///
    /// Exec probes and the shells of this and earlier scans share the quota of a container. Their CPU time is the
    /// group's, minus that of long-running processes; periods that it may have exhausted are not counted.
    private func throttledPercent(of group: ControlGroup, server: Int) -> Int? {
        guard let quota = group.quota, quota.periods > 0 else { return nil }
        var throttled = Double(quota.throttledPeriods)
        if throttled > 0, let total = group.cpuSeconds, let own = stat("/proc/\(server)").cpuSeconds {
            let pids = (files.text(quota.directory + "/cgroup.procs") ?? "").split(separator: "\n").compactMap {
                Int($0)
            }
            let others = pids.filter { $0 != server }.prefix(16).map { stat("/proc/\($0)") }
                .filter {
                    let ageSeconds = $0.started.flatMap(seconds) ?? 0
                    return ageSeconds >= 60
                }
            let lasting = others.compactMap(\.cpuSeconds).reduce(own, +)
            // Probes throttle a busy period by using its spare quota, an idle one by using all; take the mean.
            let spare = max(quota.seconds - lasting / Double(quota.periods) / 2, quota.seconds / 2)
            throttled -= max(0, total - lasting) / spare
        }
        return Int(min(100, max(0, throttled * 100 / Double(quota.periods))))
    }

    /// Counts the CPUs in the affinity mask, such as `Cpus_allowed:\tff,ffffffff`.
    private func cpus(_ directory: String) -> Int? {
        let lines = files.text(directory + "/status")?.utf8.split(separator: UInt8(ascii: "\n"))
        guard let line = lines?.last(where: { $0.starts(with: "Cpus_allowed:".utf8) }) else { return nil }
        return Substring(line).drop { $0 != ":" }.reduce(0) { $0 + ($1.hexDigitValue?.nonzeroBitCount ?? 0) }
    }

    /// Read only if huge pages are in use: the kernel walks all pages, which blocks allocations by a large server.
    private func hugeBytes(_ directory: String) -> Int? {
        hasHugePages ? files.fields(directory + "/smaps_rollup")["AnonHugePages"] : 0
    }

    /// `Max open files   1024   524288   files`; unlimited is nil.
    private func limit(_ name: String, in lines: [Substring.UTF8View]) -> (soft: Int?, hard: Int?)? {
        guard let line = lines.first(where: { $0.starts(with: name.utf8) }) else { return nil }
        let values = line.dropFirst(name.utf8.count).split(separator: UInt8(ascii: " "))
        return values.count < 2 ? nil : (Int(Substring(values[0])), Int(Substring(values[1])))
    }

    /// Fields of `stat`, counted after the executable's name, which is in parentheses and may hold anything.
    ///
    /// - Returns: fields 3 and 22 of proc_pid_stat(5), the CPU time with that of exited children (14 to 17), and the
    ///   size of the command line (48 and 49, which are 0 for another user's process).
    private func stat(_ directory: String) -> (
        state: String?, started: Double?, cpuSeconds: Double?, argumentBytes: Int?
    ) {
        guard let text = files.line(directory + "/stat"), let end = text.utf8.lastIndex(of: UInt8(ascii: ")")) else {
            return (nil, nil, nil, nil)
        }
        let fields = text[end...].utf8.dropFirst().split(separator: UInt8(ascii: " "))
        let started = fields.count > 19 ? Double(Substring(fields[19])) : nil
        let times = fields.dropFirst(11).prefix(4).compactMap { Int(Substring($0)) }.map { Double($0) / 100 }
        let bounds = fields.dropFirst(45).prefix(2).compactMap { Int(Substring($0)) }.filter { $0 > 0 }
        return (
            fields.first.map { String(Substring($0)) }, started, times.isEmpty ? nil : times.reduce(0, +),
            bounds.count == 2 ? bounds[1] - bounds[0] : nil
        )
    }

    /// Seconds since a start time given in clock ticks (a hundred per second) since boot.
    private func seconds(since ticks: Double) -> Int? { uptime.map { Int($0 - ticks / 100) } }
}

/// The cgroup limits of a process, version 2 or 1.
private struct ControlGroup {
    struct CPUQuota {
        let directory: String
        /// Percent of one CPU.
        let percent: Int
        /// CPU time in each period.
        let seconds: Double
        /// The periods in which the group has run.
        let periods: Int
        let throttledPeriods: Int
    }

    var memoryLimit: Int?
    var memory: Int?
    var kills: Int?
    var tasks: Int?
    var taskLimit: Int?
    var quota: CPUQuota?
    /// CPU time of all processes that have ever run in the group.
    var cpuSeconds: Double?
    var isFrozen: Bool?

    init(files: FileTree, membership: String) {
        for line in membership.split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard parts.count == 3 else { continue }
            if parts[1].isEmpty {
                readVersion2(files, directory: "/sys/fs/cgroup" + parts[2])
            } else {
                for name in parts[1].split(separator: ",") {
                    // A container without a cgroup namespace has its own group mounted at the top.
                    let top = "/sys/fs/cgroup/\(name)"
                    let own = "/sys/fs/cgroup/\(name)\(parts[2])"
                    readVersion1(files, name: name, directory: files.isRemote && !files.isDirectory(own) ? top : own)
                }
            }
        }
    }

    private mutating func readVersion2(_ files: FileTree, directory: String) {
        // If both versions are mounted, this one has no controllers.
        if let used = files.integer(directory + "/memory.current") {
            memory = used
            memoryLimit = files.integer(directory + "/memory.max")
            kills = Self.field("oom_kill", path: directory + "/memory.events", files: files)
        }
        if let count = files.integer(directory + "/pids.current") {
            tasks = count
            taskLimit = files.integer(directory + "/pids.max")
        }
        let cpu = files.line(directory + "/cpu.max")?.split(separator: " ").compactMap { Int($0) } ?? []
        if cpu.count == 2 {
            limitCPU(cpu[0], period: cpu[1], files: files, directory: directory)
            cpuSeconds = Self.field("usage_usec", path: directory + "/cpu.stat", files: files).map {
                Double($0) / 1e6
            }
        }
        if let frozen = Self.field("frozen", path: directory + "/cgroup.events", files: files) {
            isFrozen = frozen == 1
        }
    }

    private mutating func readVersion1(_ files: FileTree, name: Substring, directory: String) {
        switch name {
        case "memory":
            // Without a limit the kernel gives the largest number of whole pages.
            memoryLimit = files.integer(directory + "/memory.limit_in_bytes").flatMap { $0 < 1 << 60 ? $0 : nil }
            memory = files.integer(directory + "/memory.usage_in_bytes")
        case "pids":
            tasks = files.integer(directory + "/pids.current")
            taskLimit = files.integer(directory + "/pids.max")
        case "cpu":
            // On a remote host, this fetches the counters in the same round as cpuacct.usage.
            _ = files.text(directory + "/cpu.stat")
            let period = files.integer(directory + "/cpu.cfs_period_us")
            guard let quota = files.integer(directory + "/cpu.cfs_quota_us"), quota > 0, let period else { return }
            limitCPU(quota, period: period, files: files, directory: directory)
        case "cpuacct": cpuSeconds = files.integer(directory + "/cpuacct.usage").map { Double($0) / 1e9 }
        case "freezer": isFrozen = files.line(directory + "/freezer.state").map { $0 != "THAWED" }
        default: break
        }
    }

    private mutating func limitCPU(_ quota: Int, period: Int, files: FileTree, directory: String) {
        self.quota = CPUQuota(
            directory: directory,
            percent: quota.times(100) / max(1, period),
            seconds: Double(max(1, quota)) / 1e6,
            periods: Self.field("nr_periods", path: directory + "/cpu.stat", files: files) ?? 0,
            throttledPeriods: Self.field("nr_throttled", path: directory + "/cpu.stat", files: files) ?? 0
        )
    }

    private static func field(_ name: String, path: String, files: FileTree) -> Int? {
        (files.text(path) ?? "").split(separator: "\n").first { $0.hasPrefix(name + " ") }
            .flatMap { Int($0.dropFirst(name.count + 1)) }
    }
}

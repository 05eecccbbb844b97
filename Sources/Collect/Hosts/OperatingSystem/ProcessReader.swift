import ClusterModel
import Facts
import Foundation
import Platform

/// What the kernel knows about one server process.
struct ProcessReader {
    private let files: FileTree
    private let users: UserTable
    /// Whether any process has transparent huge pages.
    private let hasHugePages: Bool
    /// The machine's uptime, in seconds.
    private let uptime: Double?

    init(files: FileTree) {
        self.files = files
        users = UserTable(files)
        hasHugePages = files.fields("/proc/meminfo")["AnonHugePages"] != 0
        uptime = files.line("/proc/uptime")?.split(separator: " ").first.flatMap { Double($0) }
    }

    /// - Parameter status: fields of the process's `status`.
    func fact(_ node: String, pid: Int, machine: String, status: [String: Int]) -> HostProcessFact {
        let folder = "/proc/\(pid)"
        let limits = (files.text(folder + "/limits") ?? "").utf8.split(separator: UInt8(ascii: "\n"))
        let open = limit("Max open files", in: limits)
        let group = ControlGroup(files: files, pid: pid)
        let stat = stat(folder)
        return HostProcessFact(
            node: node,
            machine: machine,
            pid: pid,
            executable: files.link(folder + "/exe"),
            user: status["Uid"].map { users.name(of: $0) ?? "\($0)" },
            rssBytes: status["VmRSS"],
            swapBytes: status["VmSwap"],
            hugeBytes: hugeBytes(folder),
            hugePagesOff: status["THP_enabled"].map { $0 == 0 },
            fileLimit: open?.soft,
            fileLimitHard: open?.hard,
            openFiles: files.descriptorCount(of: pid),
            oomScoreAdjust: files.integer(folder + "/oom_score_adj"),
            cgroupLimitBytes: group.memoryLimit,
            cgroupUsedBytes: group.memory,
            cgroupOomKills: group.kills,
            startedSeconds: stat.started.flatMap(seconds),
            workingFolder: files.link(folder + "/cwd"),
            stopped: stat.state.map { $0 == "T" || $0 == "t" },
            frozen: group.isFrozen,
            processLimit: limit("Max processes", in: limits)?.soft,
            fileSizeLimit: limit("Max file size", in: limits)?.soft,
            addressLimit: limit("Max address space", in: limits)?.soft,
            taskLimit: group.taskLimit,
            tasks: group.tasks,
            processorLimit: group.processorLimit,
            throttledPercent: group.throttledPercent,
            waitsIn: files.line(folder + "/wchan"),
            processors: processors(folder)
        )
    }

    /// Counts the processors in the affinity mask, such as `Cpus_allowed:\tff,ffffffff`.
    private func processors(_ folder: String) -> Int? {
        let lines = files.text(folder + "/status")?.utf8.split(separator: UInt8(ascii: "\n"))
        guard let line = lines?.last(where: { $0.starts(with: "Cpus_allowed:".utf8) }) else { return nil }
        return Substring(line).drop { $0 != ":" }.reduce(0) { $0 + ($1.hexDigitValue?.nonzeroBitCount ?? 0) }
    }

    /// Read only if huge pages are in use: the kernel walks all pages, which blocks allocations by a large server.
    private func hugeBytes(_ folder: String) -> Int? {
        hasHugePages ? files.fields(folder + "/smaps_rollup")["AnonHugePages"] : 0
    }

    /// `Max open files   1024   524288   files`; unlimited is nil.
    private func limit(_ name: String, in lines: [Substring.UTF8View]) -> (soft: Int?, hard: Int?)? {
        guard let line = lines.first(where: { $0.starts(with: name.utf8) }) else { return nil }
        let values = line.dropFirst(name.utf8.count).split(separator: UInt8(ascii: " "))
        return values.count < 2 ? nil : (Int(Substring(values[0])), Int(Substring(values[1])))
    }

    /// Fields 3 and 22 of `stat`, counted after the program's name, which is in parentheses and may hold anything.
    private func stat(_ folder: String) -> (state: String?, started: Double?) {
        guard let text = files.line(folder + "/stat"), let end = text.utf8.lastIndex(of: UInt8(ascii: ")")) else {
            return (nil, nil)
        }
        let fields = text[end...].utf8.dropFirst().split(separator: UInt8(ascii: " "), maxSplits: 20)
        let started = fields.count > 19 ? Double(Substring(fields[19])) : nil
        return (fields.first.map { String(Substring($0)) }, started)
    }

    /// Seconds since a start time given in clock ticks (a hundred per second) since boot.
    private func seconds(since ticks: Double) -> Int? { uptime.map { Int($0 - ticks / 100) } }
}

/// The cgroup limits of a process, version 2 or 1.
private struct ControlGroup {
    var memoryLimit: Int?
    var memory: Int?
    var kills: Int?
    var tasks: Int?
    var taskLimit: Int?
    /// Percent of one processor.
    var processorLimit: Int?
    var throttledPercent: Int?
    var isFrozen: Bool?

    init(files: FileTree, pid: Int) {
        for line in (files.text("/proc/\(pid)/cgroup") ?? "").split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard parts.count == 3 else { continue }
            if parts[1].isEmpty {
                readVersion2(files, folder: "/sys/fs/cgroup" + parts[2])
            } else {
                for name in parts[1].split(separator: ",") {
                    // A container without a cgroup namespace has its own group mounted at the top.
                    let (top, own) = ("/sys/fs/cgroup/\(name)", "/sys/fs/cgroup/\(name)\(parts[2])")
                    readVersion1(files, name: name, folder: files.isRemote && !files.isFolder(own) ? top : own)
                }
            }
        }
    }

    private mutating func readVersion2(_ files: FileTree, folder: String) {
        // If both versions are mounted, this one has no controllers.
        if let used = files.integer(folder + "/memory.current") {
            memory = used
            memoryLimit = files.integer(folder + "/memory.max")
            kills = Self.field("oom_kill", path: folder + "/memory.events", files: files)
        }
        if let count = files.integer(folder + "/pids.current") {
            tasks = count
            taskLimit = files.integer(folder + "/pids.max")
        }
        let processor = files.line(folder + "/cpu.max")?.split(separator: " ").compactMap { Int($0) } ?? []
        if processor.count == 2 { limitProcessor(processor[0], period: processor[1], files: files, folder: folder) }
        if let frozen = Self.field("frozen", path: folder + "/cgroup.events", files: files) { isFrozen = frozen == 1 }
    }

    private mutating func readVersion1(_ files: FileTree, name: Substring, folder: String) {
        switch name {
        case "memory":
            // Without a limit the kernel gives the largest number of whole pages.
            memoryLimit = files.integer(folder + "/memory.limit_in_bytes").flatMap { $0 < 1 << 60 ? $0 : nil }
            memory = files.integer(folder + "/memory.usage_in_bytes")
        case "pids":
            tasks = files.integer(folder + "/pids.current")
            taskLimit = files.integer(folder + "/pids.max")
        case "cpu":
            guard let quota = files.integer(folder + "/cpu.cfs_quota_us"), quota > 0,
                let period = files.integer(folder + "/cpu.cfs_period_us")
            else { return }
            limitProcessor(quota, period: period, files: files, folder: folder)
        case "freezer": isFrozen = files.line(folder + "/freezer.state").map { $0 != "THAWED" }
        default: break
        }
    }

    private mutating func limitProcessor(_ quota: Int, period: Int, files: FileTree, folder: String) {
        processorLimit = quota.times(100) / max(1, period)
        let stat = folder + "/cpu.stat"
        guard let periods = Self.field("nr_periods", path: stat, files: files), periods > 0 else { return }
        throttledPercent = (Self.field("nr_throttled", path: stat, files: files) ?? 0).times(100) / periods
    }

    private static func field(_ name: String, path: String, files: FileTree) -> Int? {
        (files.text(path) ?? "").split(separator: "\n").first { $0.hasPrefix(name + " ") }
            .flatMap { Int($0.dropFirst(name.count + 1)) }
    }
}

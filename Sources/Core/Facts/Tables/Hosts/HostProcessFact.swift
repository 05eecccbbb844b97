package import ClusterModel

/// The process of a node that runs on an examined host.
package struct HostProcessFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.workingDirectory: "working_folder",
        \.cpuLimit: "processor_limit",
        \.cpus: "processors",
    ]

    /// Address of the node.
    package var node: NodeName
    /// Name of the host.
    package var host: AddressText
    /// Process ID.
    package var pid: Int
    /// Path of the executable.
    package var executable: PathText?
    /// User that it runs as.
    package var user: UserNameText?
    /// Resident memory.
    package var rssBytes: Int?
    /// Its swapped-out memory.
    package var swapBytes: Int?
    /// Its memory in transparent huge pages.
    package var hugeBytes: Int?
    /// 1 if the process has switched transparent huge pages off for itself.
    package var hugePagesOff: Bool?
    /// Soft limit of open files.
    package var fileLimit: Int?
    /// Hard limit of open files.
    package var fileLimitHard: Int?
    /// Files and sockets that it has open.
    package var openFiles: Int?
    /// oom_score_adj: higher is killed sooner.
    package var oomScoreAdjust: Int?
    /// Memory limit of its cgroup; NULL if there is none.
    package var cgroupLimitBytes: Int?
    /// Memory that its cgroup uses.
    package var cgroupUsedBytes: Int?
    /// Processes that were killed for exceeding that limit.
    package var cgroupOomKills: Int?
    /// Seconds since it started.
    package var startedSeconds: Int?
    /// Its working directory.
    package var workingDirectory: PathText?
    /// 1 if it is stopped (SIGSTOP or a debugger).
    package var stopped: Bool?
    /// 1 if its cgroup is frozen, as by docker pause.
    package var frozen: Bool?
    /// Process limit of its user; NULL for no limit.
    package var processLimit: Int?
    /// Largest file that it may write, bytes.
    package var fileSizeLimit: Int?
    /// Address space limit, bytes.
    package var addressLimit: Int?
    /// Task limit of its cgroup.
    package var taskLimit: Int?
    /// Tasks in its cgroup.
    package var tasks: Int?
    /// CPU limit of its cgroup, in percent of one CPU.
    package var cpuLimit: Int?
    /// Percentage of periods in which its cgroup was throttled, without those that probes and exec shells account for.
    package var throttledPercent: Int?
    /// The kernel function in which its main thread sleeps (wchan).
    package var waitsIn: PublicText?
    /// CPUs that it may run on.
    package var cpus: Int?
    /// Size of its original command line, bytes; a server overwrites the text itself.
    package var argumentBytes: Int?
}

import Facts
import Platform

/// Reads which vulnerabilities a distribution has fixed without changing the server's version number.
struct PackageReader {
    let files: FileTree

    func fixes(of processes: [HostProcessFact]) -> [PackageFixFact] {
        let byProgram = Dictionary(grouping: processes.filter(runsInstalledExecutable)) { $0.executable ?? "" }
        return byProgram.sorted { $0.key < $1.key }.flatMap { executable, processes in
            Self.vulnerabilities(in: changelog(of: executable) ?? "").flatMap { cve in
                processes.map { PackageFixFact(node: $0.node, cve: cve) }
            }
        }
    }

    /// The package does not apply to a server in a container, or to one that was not restarted after an update.
    private func runsInstalledExecutable(_ process: HostProcessFact) -> Bool {
        guard let executable = process.executable, executable.hasPrefix("/usr/bin/") else { return false }
        let running = try? files.status("/proc/\(process.pid)/exe")
        let installed = try? files.status(executable)
        return running != nil && running?.size == installed?.size
            && running?.modificationTime == installed?.modificationTime
    }

    private func changelog(of executable: String) -> String? {
        // `dpkg --search` reads the lists of all packages, which takes longer than a scan.
        let package = ["redis-tools", "redis-server", "valkey-tools", "valkey-server"].first { name in
            files.text("/var/lib/dpkg/info/\(name).list")?.split(separator: "\n").contains(executable[...]) == true
        }
        guard let package else {
            return files.output(of: "rpm", arguments: ["--query", "--changelog", "--file", executable])
        }
        return files.output(of: "gzip", arguments: ["-dc", "/usr/share/doc/\(package)/changelog.Debian.gz"])
    }

    static func vulnerabilities(in changelog: String) -> [String] {
        let tokens = changelog.split { !$0.isLetter && !$0.isNumber && $0 != "-" }
        return Set(tokens.filter { $0.hasPrefix("CVE-") && $0.count <= 20 }).sorted().suffix(200).map(String.init)
    }
}

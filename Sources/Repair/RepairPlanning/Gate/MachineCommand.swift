import ClusterModel

/// A shell command in advice, classified by where it has to run if the server is in a container.
enum MachineCommand: Equatable {
    /// It looks at the server's processes, sockets or files.
    case inspection
    /// It tries a connection or looks up a name.
    case networkTest
    /// It changes or checks data files, often while the server is stopped.
    case fileOperation
    case changeOfOwner
    /// It sets a kernel parameter that each container has for itself; the value is `name=value`.
    case namespacedSysctl(String)
    /// It acts on the kernel, the disks, the firewall or the clock, which all containers of a machine share.
    case host
    /// It has no counterpart for a container.
    case inapplicable

    /// Nil for a line that is not a command for the server's machine, such as a directive or a comment.
    init?(_ line: String) {
        let words = line.split(separator: " ").drop { $0 == "sudo" }.map(String.init)
        guard let program = words.first, program.first?.isLowercase == true,
            program.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "-" }), !Self.isDirective(line)
        else { return nil }
        let parameter = words.first { $0.hasPrefix("net.") && !$0.hasPrefix("net.netfilter.") && $0.contains("=") }
        switch program {
        // A line of nodes.conf, and commands for the operator's own machine.
        case "vars", "apt-get", "kubectl", "docker", "docker-compose", "helm": return nil
        case "sysctl", "echo":
            let setting = parameter.flatMap { name in line.firstRange(of: name).map { line[$0.lowerBound...] } }
            self = setting.map { .namespacedSysctl(String($0.split(separator: " > ")[0])) } ?? .host
        case "dmesg", "mount", "findmnt", "fsfreeze", "nft", "iptables", "chronyc", "iostat": self = .host
        case "nc", "ping", "mtr", "getent", "openssl": self = .networkTest
        case "cp", "mv", "rm", "touch", "mkdir", "chmod", "redis-check-aof", "redis-check-rdb": self = .fileOperation
        case "sed" where words.contains("-i"): self = .fileOperation
        case "chown": self = .changeOfOwner
        case "prlimit", "systemctl", "journalctl", "timedatectl": self = .inapplicable
        default: self = .inspection
        }
    }

    /// Whether a line belongs in a config file.
    static func isDirective(_ line: String) -> Bool {
        let name = String(line.prefix { $0 != " " })
        return name == "sentinel" || name == name.lowercased() && KnownDirectives.contains(name)
    }
}

import ArgumentParser
import ClusterModel
import HostAccess
import Localization
import Nodes
import Platform
import Samples
import ServerConnection

/// Options that find and reach the servers through Kubernetes or Docker.
struct ContainerFlags: ParsableArguments {
    @Flag(help: "Discover and connect to the servers with kubectl.")
    var kubernetes = false

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("Namespace of the pods.", valueName: "name"))
    var namespace: String?

    @Option(
        name: [.customShort("l"), .long],
        help: ArgumentHelp("Label selector for the pods.", valueName: "selector")
    )
    var selector: String?

    @Option(
        defaultAsFlag: "",
        parsing: .next,
        help: ArgumentHelp(
            "Discover and connect to the servers with docker, optionally in one Compose project.",
            valueName: "project"
        )
    )
    var docker: String?

    @Option(help: ArgumentHelp("The kubectl or docker context.", valueName: "name"))
    var context: String?

    var isGiven: Bool { usesKubernetes || docker != nil }

    private var usesKubernetes: Bool { kubernetes || Program.isKubectlPlugin && docker == nil }

    /// Throws a usage error for options that contradict each other; call it after clusters.yaml has added its keys.
    func requireConsistency() throws {
        guard !kubernetes || docker == nil else { throw CommandError(.usage, "use --kubernetes or --docker, not both") }
        guard usesKubernetes || namespace == nil && selector == nil else {
            throw CommandError(.usage, "-n and -l select pods: add --kubernetes")
        }
        guard isGiven || context == nil else { throw CommandError(.usage, "--context needs --kubernetes or --docker") }
    }

    /// Configures `access` to connect through Kubernetes or Docker, if requested.
    ///
    /// - Returns: the servers of the platform, or else the named nodes.
    func configure(_ access: inout ClusterAccess, named: [Endpoint]) async throws -> [Endpoint] {
        guard isGiven else { return named }
        // `--docker 10.0.0.5:6379` names a node.
        let node = docker.flatMap { Endpoint($0) }
        let named = named + [node].compactMap(\.self)
        let project = node == nil && docker != "" ? docker : nil
        let given = GivenCredentials(hasUser: access.username != nil, tls: access.options.tls?.options) {
            [access] container in
            access.nodePasswords.first { container.isReachable(at: $0.key) }?.value
                ?? (container.isSentinel && access.sentinelUsername == nil ? access.sentinelPassword : nil)
                ?? access.password(for: container.endpoint)
        }
        let set: ContainerSet
        do {
            if usesKubernetes {
                set = try await .kubernetes(
                    context: context,
                    namespace: namespace,
                    selector: selector,
                    named: named,
                    given: given
                )
            } else {
                set = try await .docker(
                    context: context,
                    project: project,
                    named: named,
                    given: given
                )
            }
            access.hosts = HostAccess(.containers(set))
            // A shell shares the CPU limit of its container.
            access.hosts?.timeout = .seconds(10)
            // A tunnel adds its own round trips, and a process for each connection in Docker.
            if access.timeout == ClusterAccess().timeout,
                set.all.contains(where: { $0.hasAddress && set.isTunnelled($0.endpoint) })
            {
                access.timeout *= 2
            }
            try await ContainerSurvey(access)?.choose()
        } catch {
            throw CommandError(error.isUsage ? .usage : .unreachable, "\(error)")
        }
        for gap in set.gaps { Output.error("rcdoctor: \(gap)") }
        let options = [("-n", namespace), ("-l", selector), ("--context", context)]
        access.commandLine.selectsContainers = true
        access.commandLine.ownOptions +=
            (usesKubernetes ? ["--kubernetes"] : [project.map { "--docker=" + ShellWord.quoted($0) } ?? "--docker"])
            + options.flatMap { name, value in value.map { [name, ShellWord.quoted($0)] } ?? [] }
        try Self.reportLogins(of: set, arguments: access.commandLine)
        return set.seeds
    }

    /// Reports where the credentials come from, and which are missing.
    ///
    /// - Throws: if authentication fails on every server, and the platform reports no fault.
    private static func reportLogins(of set: ContainerSet, arguments: ConnectionArguments) throws {
        let logins = set.members.compactMap { member in set.login(of: member).map { (container: member, login: $0) } }
        func origins(_ origin: (ContainerCredentials) -> String?) -> String? {
            let all = Set(logins.compactMap { origin($0.login) }).sorted()
            return all.isEmpty ? nil : all.joined(separator: "; ")
        }
        let language = Language.current
        if let origins = origins(\.certificateOrigin) {
            Output.error("rcdoctor: " + language.localized("using the TLS certificates from \(origins)"))
        }
        if let origins = origins(\.passwordOrigin) {
            Output.error("rcdoctor: " + language.localized("using each server's password from \(origins)"))
        }
        let locked = logins.filter { !$0.login.obstacles.isEmpty }
        guard let first = locked.first else { return }
        let obstacles = first.login.obstacles
        let names = language.names(
            Set(locked.filter { $0.login.obstacles == obstacles }.map(\.container.name)).sorted()
        )
        let missing = obstacles.flatMap(\.options).filter { $0 != "--askpass" || !arguments.options.contains($0) }
        let command = [arguments.command("scan")] + missing
        let lines =
            [language.localized("can't authenticate to \(names).")] + obstacles.map(\.explanation)
            + [
                language.localized("Once you have the missing credentials, run:"),
                "  " + command.joined(separator: " "),
            ]
        let message = lines.joined(separator: "\n          ")
        if locked.count == logins.count, logins.allSatisfy(\.container.isRunningWithoutRestarts) {
            throw CommandError(first.login.isRefused ? .authentication : .unreachable, message)
        }
        Output.error("rcdoctor: " + message)
    }
}

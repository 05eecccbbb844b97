import ArgumentParser
import ClusterModel
import Localization
import MachineAccess
import Nodes

/// Options that find and reach the servers through Kubernetes or Docker.
struct ContainerFlags: ParsableArguments {
    @Flag(help: "Find and reach the servers with your kubectl.")
    var kubernetes = false

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("Namespace of the pods.", valueName: "name"))
    var namespace: String?

    @Option(name: [.customShort("l"), .long], help: ArgumentHelp("Labels of the pods.", valueName: "selector"))
    var selector: String?

    @Option(
        defaultAsFlag: "",
        parsing: .next,
        help: ArgumentHelp(
            "Find and reach the servers with your docker; of one Compose project, if named.",
            valueName: "project"
        )
    )
    var docker: String?

    @Option(help: ArgumentHelp("Context of kubectl or docker.", valueName: "name"))
    var context: String?

    var isGiven: Bool { usesKubernetes || docker != nil }

    private var usesKubernetes: Bool { kubernetes || Program.isKubectlPlugin && docker == nil }

    func validate() throws {
        guard !kubernetes || docker == nil else { throw ValidationError("give --kubernetes or --docker, not both") }
        guard usesKubernetes || namespace == nil && selector == nil else {
            throw ValidationError("-n and -l select pods: add --kubernetes")
        }
        guard isGiven || context == nil else { throw ValidationError("--context needs --kubernetes or --docker") }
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
        let readsPasswords = access.password == nil && access.username == nil
        let set: ContainerSet
        do {
            if usesKubernetes {
                set = try await .kubernetes(
                    context: context,
                    namespace: namespace,
                    selector: selector,
                    named: named,
                    readsPasswords: readsPasswords
                )
            } else {
                set = try await .docker(
                    context: context,
                    project: project,
                    named: named,
                    readsPasswords: readsPasswords
                )
            }
        } catch {
            throw CommandError(error.isUsage ? .usage : .unreachable, "\(error)")
        }
        for gap in set.gaps { Output.error("rcdoctor: \(gap)") }
        if !set.passwordOrigins.isEmpty {
            let origins = set.passwordOrigins.joined(separator: "; ")
            Output.error(
                "rcdoctor: "
                    + Language.current.localized("each server's password is taken from \(origins)")
            )
        }
        access.machines = MachineAccess(.containers(set))
        // A shell shares the CPU limit of its container.
        access.machines?.timeout = .seconds(10)
        // A tunnel adds its own round trips, and a process for each connection in Docker.
        if access.timeout == ClusterAccess().timeout, set.seeds.contains(where: set.isTunnelled) { access.timeout *= 2 }
        let options = [("-n", namespace), ("-l", selector), ("--context", context)]
        access.commandLine.ownOptions +=
            (usesKubernetes ? ["--kubernetes"] : [project.map { "--docker=" + ShellWord.quoted($0) } ?? "--docker"])
            + options.flatMap { name, value in value.map { [name, ShellWord.quoted($0)] } ?? [] }
        return set.seeds
    }
}

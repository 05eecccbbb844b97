import ArgumentParser
import MCP

struct MCPCommand: AsyncParsableCommand, SourceFlags {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Serve read-only tools to an AI assistant, by MCP.",
        discussion: """
              rcdoctor mcp 10.0.0.11:7000                   one cluster
              rcdoctor mcp 10.0.0.11:7000 night.rcd         and a snapshot beside it

            The assistant starts this command, and talks to it on standard input and
            output. Each target is a cluster, a snapshot or a folder of its own. The
            assistant can change nothing, and can name no other address or file.

            Put the password in REDISCLI_AUTH. Names of keys are shown only with
            --include-user-data; logs and files of this machine are read only with
            --host.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup var local: LocalFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Machines") var machineFlags: MachineFlags
    @OptionGroup(title: "Traffic") var trafficFlags: TrafficFlags
    @OptionGroup(title: "Snapshot") var privacy: PrivacyFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var languageFlags: LanguageFlags

    @Argument(
        help: ArgumentHelp("What the assistant may examine, as for scan.", valueName: "target"),
        completion: .file()
    )
    var targets: [String] = []

    func validate() throws {
        guard targets.isEmpty == containerFlags.isGiven else {
            throw ValidationError("name what the assistant may examine: either targets, or --kubernetes or --docker")
        }
        guard !connection.askpass, !targets.contains("-") else {
            throw ValidationError("standard input carries the protocol, so neither --askpass nor - can be used")
        }
        guard !privacy.anonymize else {
            throw ValidationError("--anonymize applies to files. Name a snapshot that scan has anonymized")
        }
    }

    func run() async throws {
        let tools = try await MCPTools(
            MCPTargets(targets, flags: self),
            flags: ruleFlags,
            language: languageFlags.language
        )
        await MCPServer(
            tools: tools.all,
            instructions: tools.instructions,
            version: Version.text,
            write: { Output.result($0) }
        ).run()
    }
}

import ArgumentParser

struct MCPCommand: AsyncParsableCommand, SourceFlags {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Serve read-only tools to an AI assistant over MCP.",
        discussion: """
              rcdoctor mcp 10.0.0.11:7000                   one cluster
              rcdoctor mcp 10.0.0.11:7000 night.rcd         a cluster and a snapshot

            The assistant starts this command and communicates over standard input and
            output. Each target is a separate cluster, snapshot or directory. The
            assistant can't make changes or access any other address or file.

            Put the password in REDISCLI_AUTH. Key names are shown only with
            --include-user-data. Local logs and files are read only with --host.
            """
    )

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup var local: LocalFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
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
            throw ValidationError("specify what the assistant may examine: targets, --kubernetes or --docker")
        }
        guard !connection.askpass, !targets.contains("-") else {
            throw ValidationError(
                "standard input carries the MCP protocol, so --askpass and the argument '-' can't read from it"
            )
        }
        guard !privacy.anonymize else {
            throw ValidationError("mcp does not support --anonymize. Specify a snapshot saved with scan --anonymize")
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

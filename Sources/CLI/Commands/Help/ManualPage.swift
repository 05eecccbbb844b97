/// The manual page, made from the same source as the help texts.
struct ManualPage {
    private let root: HelpDump.Command
    private let version: String
    private let date: String

    /// - Parameter date: the release date, as YYYY-MM-DD.
    init(_ root: HelpDump.Command, version: String, date: String) {
        self.root = root
        self.version = version
        self.date = date
    }

    var text: String {
        let commands = visible(root.subcommands)
        var text = ".\\\" Made by rcdoctor manual. Do not edit.\n"
        text += ".TH RCDOCTOR 1 \(date) \"rcdoctor \(version)\" \"User Commands\"\n"
        text += ".SH NAME\nrcdoctor \\- \(Roff.escape(lowered(root.abstract ?? "")))\n"
        text += ".SH SYNOPSIS\n.B rcdoctor\n.I command\n.RI [ options ]\n"
        text += ".SH DESCRIPTION\n" + droppingLeadingParagraphMacro(Roff.prose(root.discussion ?? ""))
        text += ".SH COMMANDS\n"
        for command in commands { text += section(command, path: "rcdoctor \(command.commandName)") }
        for title in HelpDump.sharedGroups { text += options(title, commands: commands) }
        return text + Self.closing
    }

    private func visible(_ commands: [HelpDump.Command]?) -> [HelpDump.Command] {
        (commands ?? []).filter { ($0.shouldDisplay ?? true) && $0.commandName != "help" }
    }

    private func section(_ command: HelpDump.Command, path: String) -> String {
        let arguments = (command.arguments ?? []).filter(\.shouldDisplay).filter { !isCommon($0) }
        let positional = arguments.filter(\.isPositional)
        var text = ".SS \"\(([Roff.escape(path)] + positional.map(placeholder)).joined(separator: " "))\"\n"
        text += Roff.filled(command.abstract ?? "") + "\n" + Roff.prose(command.discussion ?? "")
        let own = arguments.filter { !HelpDump.sharedGroups.contains($0.sectionTitle ?? "") }
        text += own.map(item).joined()
        let groups = HelpDump.sharedGroups.filter { title in arguments.contains { $0.sectionTitle == title } }
        if !groups.isEmpty {
            let names = groups.map { "\($0.uppercased()) OPTIONS" }.joined(separator: ", ")
            text += ".PP\n" + Roff.filled("This command also accepts the options under \(names).") + "\n"
        }
        for child in visible(command.subcommands) { text += section(child, path: "\(path) \(child.commandName)") }
        return text
    }

    /// Whether the argument is `--help` or `--version`, which every command has.
    private func isCommon(_ argument: HelpDump.Argument) -> Bool {
        argument.names?.contains { ["help", "version"].contains($0.name) } ?? false
    }

    private func options(_ title: String, commands: [HelpDump.Command]) -> String {
        var seen: Set<String> = []
        let all = commands.flatMap { $0.arguments ?? [] }.filter { $0.sectionTitle == title && $0.shouldDisplay }
        let items = all.filter { seen.insert($0.names?.map(\.text).joined() ?? "").inserted }
        return ".SH \"\(title.uppercased()) OPTIONS\"\n" + items.map(item).joined()
    }

    private func placeholder(_ argument: HelpDump.Argument) -> String {
        let name = "<\(argument.valueName ?? "value")>" + (argument.isRepeating ? " ..." : "")
        return Roff.escape(argument.isOptional ? "[\(name)]" : name)
    }

    private func item(_ argument: HelpDump.Argument) -> String {
        var head: String
        if argument.isPositional {
            head = Roff.italic(argument.valueName ?? "value")
        } else {
            head = (argument.names ?? []).map { Roff.bold($0.text) }.joined(separator: ", ")
            if argument.kind == "option" { head += " " + Roff.italic(argument.valueName ?? "value") }
        }
        var abstract = argument.abstract ?? ""
        if let value = argument.defaultValue, argument.kind == "option" { abstract += " Default: \(value)." }
        return ".TP\n\(head)\n\(Roff.filled(abstract))\n"
    }

    /// `The doctor for …` reads as `the doctor for …` after a dash.
    private func lowered(_ text: String) -> String {
        let rest = text.hasSuffix(".") ? text.dropLast() : text[...]
        return rest.prefix(1).lowercased() + rest.dropFirst()
    }

    /// Drops a leading paragraph macro, which is redundant at the start of a section.
    private func droppingLeadingParagraphMacro(_ text: String) -> String {
        text.hasPrefix(".PP\n") ? String(text.dropFirst(4)) : text
    }

    private static let closing = """
        .SH "EXIT STATUS"
        .TP
        \\fB0\\fR
        No findings at or above \\fB\\-\\-fail\\-on\\fR.
        After a repair, the cluster is healthy.
        .TP
        \\fB1\\fR
        There are findings, a plan, advice or differences.
        .TP
        \\fB2\\fR
        No problems were found, but the scan was incomplete.
        .TP
        \\fB3\\fR
        A step failed or was refused.
        .TP
        \\fB64\\fR, \\fB66\\fR, \\fB69\\fR, \\fB70\\fR, \\fB77\\fR, \\fB130\\fR
        Invalid command line; unreadable input; no target reachable;
        an internal error; a wrong password; interrupted.
        .SH ENVIRONMENT
        .TP
        \\fBREDISCLI_AUTH\\fR, \\fBVALKEYCLI_AUTH\\fR
        The password.
        .TP
        \\fBNO_COLOR\\fR, \\fBCLICOLOR_FORCE\\fR, \\fBTERM\\fR, \\fBCOLUMNS\\fR
        Colour and width of the report.
        .TP
        \\fBLC_ALL\\fR, \\fBLC_MESSAGES\\fR, \\fBLC_CTYPE\\fR, \\fBLANG\\fR
        Language (English or Chinese) and character set of the report.
        .TP
        \\fBXDG_STATE_HOME\\fR, \\fBXDG_CONFIG_HOME\\fR
        Base directories for stored scans and for settings.
        .SH FILES
        .TP
        \\fI.rcdoctor.yaml\\fR, \\fI$XDG_CONFIG_HOME/rcdoctor/config.yaml\\fR
        Settings: muted findings, severities, parameters, additional rules.
        .TP
        \\fI$XDG_STATE_HOME/rcdoctor\\fR
        Recent snapshots and repair journals. They contain no passwords.
        .SH "SEE ALSO"
        .BR redis\\-cli (1),
        .BR valkey\\-cli (1)

        """
}

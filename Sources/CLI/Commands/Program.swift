import ArgumentParser
import Foundation
import Localization
import Platform
import RepairExecution
import RuleLoading
import UserText

/// The entry point: parses a command line, runs the command, and maps errors to an exit status.
package enum Program {
    /// False for a command that a test runs: it must leave signals and global options of libraries alone.
    @TaskLocal static var ownsProcess = true
    /// The name of the operator's command; nil in an MCP tool, which starts on a thread of its own.
    @TaskLocal static var subcommand: String?
    /// The parser of command lines; tests that repeat the same options replace it, as it is slow in a debug build.
    @TaskLocal static var parse: @Sendable ([String]) throws -> any ParsableCommand = Suggestion.parseCommand

    /// Whether rcdoctor was started as `kubectl rcdoctor`.
    static var isKubectlPlugin: Bool { CommandLine.arguments.first?.hasSuffix("kubectl-rcdoctor") == true }

    /// Sets up the process, runs its command line, and exits.
    @MainActor package static func main() async -> Never {
        Heap.configureForProcess()
        signal(SIGPIPE, SIG_DFL)
        // If the parent left SIGCHLD ignored, the kernel would discard the exit status of our children.
        signal(SIGCHLD, SIG_DFL)
        Output.reserveStandardDescriptors()
        let arguments = Array(CommandLine.arguments.dropFirst())
        ScratchCleaner.runIfRequested(arguments)
        exit(await run(arguments))
    }

    /// Runs one command without taking over the process, as tests do, and returns its exit status.
    ///
    /// - Parameters:
    ///   - arguments: the command line without the executable name.
    ///   - output: the file descriptor that replaces standard output.
    ///   - errors: the file descriptor that replaces standard error.
    package static func run(_ arguments: [String], output: Int32, errors: Int32) async -> Int32 {
        await $ownsProcess.withValue(false) {
            await Output.$streams.withValue((output, errors)) { await run(arguments) }
        }
    }

    /// Runs one command; what it prints, errors included, goes through ``Output``.
    ///
    /// - Parameter arguments: without the executable name.
    /// - Returns: the exit status.
    private static func run(_ arguments: [String]) async -> Int32 {
        var status = ExitStatus.success.rawValue
        let warnings = Warnings { Output.error("rcdoctor: \($0.printable)") }
        do {
            try await Language.$current.withValue(Language(arguments: arguments)) {
                try await Warnings.$current.withValue(warnings) {
                    let expanded = expandingShortcuts(in: arguments)
                    try await $subcommand.withValue(expanded.first) { try await dispatch(expanded) }
                }
            }
        } catch {
            status = report(error)
        }
        // These statuses imply that a result was printed.
        let describesResult = [.success, .findings, .incomplete].contains(ExitStatus(rawValue: status))
        return Output.hasLostResult && describesResult ? ExitStatus.internalError.rawValue : status
    }

    private static func expandingShortcuts(in arguments: [String]) -> [String] {
        var arguments = arguments
        // `-h HOST` names a host, as in redis-cli; a trailing `-h` asks for help.
        let isPassword = ["-a", "--pass"].contains(arguments.dropLast().last)
        if arguments.last == "-h", !isPassword, arguments.first != "---completion" {
            arguments[arguments.count - 1] = "--help"
        }
        // A raw reply such as "-ERR unknown command" is a text, not an option.
        if arguments.count > 1, arguments[0] == "why", arguments[1].wholeMatch(of: /(?s)-[^\s-]{2,}\s.*/) != nil {
            arguments[1] = " " + arguments[1]
        }
        if arguments.first == "set" { return SetCommand.protectingNegativeValue(in: arguments) }
        return arguments != ["--version"] && Suggestion.beginsWithTarget(arguments) ? ["scan"] + arguments : arguments
    }

    private static func dispatch(_ arguments: [String]) async throws {
        if arguments.isEmpty { return Output.result(FrontPage.text) }
        // Scripts call this often, and it doesn't need the command tree.
        if arguments == ["--version"] { return Output.result(Version.summary) }
        if arguments.starts(with: ["help", "options"]) { return Output.result(try HelpPage.sharedOptions()) }
        if let (path, type) = HelpPage.requestedCommand(in: arguments) {
            return Output.result(try HelpPage(path, type: type).text)
        }
        if let script = Completions.script(arguments) { return Output.result(Data(script.utf8)) }
        // Most commands need the rules, and decoding them takes about as long as parsing the arguments.
        if !["status", "keys"].contains(arguments.first) { Task.detached { _ = StockRules.all } }
        var command = try parse(arguments)
        if var writer = command as? any ResultCommand, let file = writer.outputFile {
            guard (command as? any SourceFlags)?.privacy.anonymize != true else {
                throw CommandError(.usage, "--anonymize does not apply to -o. Use --report FORMAT=FILE.")
            }
            try ReportFile.requireNoOtherUse(of: file, in: arguments)
            try await Output.redirect(to: file) { try await writer.run() }
        } else if var asynchronous = command as? any AsyncParsableCommand {
            try await asynchronous.run()
        } else {
            try command.run()
        }
    }

    /// Prints an error, and returns its exit status.
    private static func report(_ error: any Error) -> Int32 {
        if let code = error as? ExitCode { return code.rawValue }
        let code = RCDoctor.exitCode(for: error)
        guard code == .failure else {
            // The argument parser throws for usage errors, and also to print help or the version.
            let message = RCDoctor.fullMessage(for: error)
            if code.isSuccess { Output.result(message + "\n") } else { Output.error(message) }
            return code.rawValue
        }
        Output.error("rcdoctor: \(SystemReason.describing(error))")
        return status(for: error).rawValue
    }

    private static func status(for error: any Error) -> ExitStatus {
        switch error {
        case let error as CommandError: error.status
        case is InputError: .unreadableInput
        case is PreflightError: .fixFailed
        default: .internalError
        }
    }
}

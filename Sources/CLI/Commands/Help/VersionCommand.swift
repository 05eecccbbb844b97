import ArgumentParser

struct VersionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Show the versions of rcdoctor and its libraries."
    )

    func run() { Output.result(Version.summary) }
}

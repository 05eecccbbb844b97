import ArgumentParser
import Lab

/// `rcdoctor lab down`.
struct LabDown: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "down",
        abstract: "Stop the servers and remove their files."
    )

    @OptionGroup var lab: LabOptions

    @Flag(help: "Keep the directory, so that the next 'lab up' reuses the data.")
    var keep = false

    func run() async throws {
        try await LabConsole.run {
            let lab = try lab.open()
            let ended = try await lab.down(keepDirectory: keep)
            let servers = ended == 1 ? "1 server" : "\(ended) servers"
            Output.line("stopped \(servers), \(keep ? "kept" : "removed") \(lab.directory.path)")
        }
    }
}

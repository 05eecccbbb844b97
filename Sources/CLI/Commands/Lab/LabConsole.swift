import ClusterModel
import Lab
import Reports
import UserText

/// Output of the lab's subcommands: results on standard output, progress and errors on standard error.
enum LabConsole {
    static func progress(_ text: String) { Output.error(text) }

    /// Runs a subcommand and gives its error an exit status.
    static func run(_ verb: () async throws -> Void) async throws {
        do {
            try await verb()
        } catch let error as LabError {
            throw CommandError(status(of: error), message(of: error))
        }
    }

    /// Describes an error; for an unknown fault it suggests the closest name.
    private static func message(of error: LabError) -> String {
        guard case .unknownFault(let name, let known) = error else { return "\(error)" }
        let hint = didYouMean(name, among: known).map { " Did you mean '\($0)'?" } ?? ""
        return "\(error).\(hint) To see all \(known.count) faults, run: rcdoctor lab list"
    }

    /// What to type next; the lab's password is not a secret.
    static func hint(_ lab: Lab) async -> String {
        // A fault may have stopped the first server.
        let living = await lab.status().first { $0.condition == .answers }?.port ?? lab.ports.all[0]
        let login = lab.requiresPassword ? "REDISCLI_AUTH=\(LabPassword.usual.reveal()) " : ""
        return "to scan the lab: \(login)rcdoctor scan 127.0.0.1:\(living)"
    }

    /// Pads columns to equal width.
    static func table(_ rows: [[String]]) -> String { TextTable.lines(rows).joined(separator: "\n") }

    private static func status(of error: LabError) -> ExitStatus {
        switch error {
        case .badPorts, .unknownFault, .notExecutable, .otherPorts, .otherKind: .usage
        case .noLab, .notALab, .unreadableRecord: .unreadableInput
        case .noAnswer: .unreachable
        default: .internalError
        }
    }
}

import Foundation
import TestSupport

/// The plan in the JSON output of `rcdoctor upgrade`.
struct PrintedUpgrade: Decodable {
    struct Instruction: Decodable {
        let text: String?
        let commands: [String]
    }

    struct Step: Decodable {
        let node: String
        let action: String
        let instructions: [Instruction]
    }

    private struct Report: Decodable {
        let upgrade: PrintedUpgrade
    }

    let to: String
    let possible: Bool
    let blocked: Bool
    let notes: [String]
    let rollbackCommand: String?
    let preparation: [Instruction]
    let steps: [Step]

    init(_ run: ProcessRun) throws {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        self = try decoder.decode(Report.self, from: Data(run.output.utf8)).upgrade
    }
}

import Examination
import Foundation
import Gate
import Localization
import RepairPlanning

extension NodeSelection {
    /// Splits lists at commas, and expands port ranges; empty names are kept, so that an unset shell variable is an error.
    static func names(in arguments: [String]) throws -> [String] {
        // Errors, journals and printed commands repeat the names, and a URI may contain a password.
        guard !arguments.contains(where: { $0.contains("://") || $0.contains("@") }) else {
            throw CommandError(.usage, localized: "only a target can be a URI. Name the other nodes as HOST:PORT.")
        }
        let names = arguments.flatMap { $0.components(separatedBy: ",") }.map {
            $0.trimmingCharacters(in: .whitespaces)
        }
        // Without a host, digits and a hyphen may be the name of a pod or a container.
        return try names.flatMap { $0.contains(":") ? try Target.expanded($0) : [$0] }
    }

    /// Throws a usage error if a name matches no node.
    init(arguments: [String], in examination: Examination) async throws {
        do {
            self = try await NodeSelection(Self.names(in: arguments), in: examination)
        } catch let error as PlanningError {
            throw CommandError(.usage, error.description)
        }
    }
}

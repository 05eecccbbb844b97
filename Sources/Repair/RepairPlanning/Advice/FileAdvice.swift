import Diagnosis
import Gate
import RuleFormat

/// The checks and the commands of advice that changes a server's files.
extension Instruction.Action {
    /// The paths whose owner or name the action changes.
    var changedPaths: [String] {
        kind == .owner ? Array(arguments.dropFirst()) : kind == .setAside ? arguments : []
    }

    /// The first path that the action must never be applied to.
    var systemPath: String? {
        // A data file can be renamed wherever it is.
        kind == .owner ? changedPaths.first { ShellLine.variables(in: $0).isEmpty && SystemPath.contains($0) } : nil
    }

    /// Whether a new owner is only right if the operator knows that no other program uses the paths.
    var mayAffectOtherPrograms: Bool { kind == .owner && !changedPaths.allSatisfy(SystemPath.isServersOwn) }

    /// Whether the action only renames a directory that has the name of a file, and so holds none of the server's data.
    var removesObstacle: Bool {
        kind == .setAside && changedPaths.allSatisfy { $0.hasSuffix(".rdb/") || $0.hasSuffix(".conf/") }
    }

    var fileCommand: String {
        let paths = ShellLine.joining(changedPaths)
        guard kind == .owner else {
            return changedPaths.map { path in
                ShellLine.joining(["mv", "-n", path, (path.hasSuffix("/") ? path.dropLast() : path[...]) + ".damaged"])
            }.joined(separator: " && ")
        }
        // Never recursive, because a directory may also hold the files of other programs.
        return "chown \(ShellLine.joining(arguments)) && chmod u+rwX \(paths)"
    }
}

package import ClusterModel
import Platform

extension ConfigSample {
    /// The lines that decide which commands of an AOF the server can run, for another server that loads a copy.
    ///
    /// The users have no passwords, but new command names and the arguments of modules are confidential, too. Nil unless
    /// the files were read completely.
    package var linesForLoading: Secret? {
        guard isComplete else { return nil }
        let text = (lines.lines + lines.unlistedLines).compactMap { line in
            argumentsForLoading(of: line).map { ArgumentQuoting.line([line.directive.name] + $0) + "\n" }
        }
        return Secret(text.joined())
    }

    private func argumentsForLoading(of line: ConfigLines.Line) -> [String]? {
        let directive = line.directive
        let secret = directive.value.secret?.reveal()
        let words = secret?.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        switch line.name {
        case "user", "role":
            let rules = ACLSyntax.rules(in: "user " + (secret ?? "")).filter { !["<", "!"].contains($0) }
            return (words ?? []).prefix(1) + rules
        case "aclfile", "loadmodule":
            // The other server has another working directory. The dynamic loader searches for a bare module name.
            guard let path = directive.arguments.first, !path.isEmpty else { return nil }
            let isSearched = line.name == "loadmodule" && !path.contains("/")
            return [isSearched ? path : FilePath.absolute(path, in: dataDirectory)] + directive.arguments.dropFirst()
        case "rename-command", "acl-pubsub-default", "proto-max-bulk-len": return words ?? directive.arguments
        default: return KnownDirectives.mayBelongToModule(line.name) ? secret.map { [$0] } ?? directive.arguments : nil
        }
    }
}

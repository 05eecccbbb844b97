import ClusterModel
import RuleFormat

extension ServerCommand {
    /// The risk of running the command manually; `argv` is the complete command.
    func risk(_ argv: [String]) -> Risk {
        if name == "CONFIG SET" {
            return argv.count > 2 && Self.disruptiveDirectives.contains(argv[2].lowercased()) ? .disruptive : .safe
        }
        if Self.deletingKeys.contains(name) { return .destructive }
        return switch CommandDanger(of: name) {
        case .erasesNode, .removesObjects: .destructive
        case .controlsServer, .stallsClients, .disruptsClients: .disruptive
        case .blocksServer, .administrative, nil: writes || Self.runningCommands.contains(name) ? .disruptive : .safe
        }
    }

    /// The closest name to an unknown command, for "did you mean".
    static func nearest(_ argv: [String]) -> String? {
        guard let first = argv.first?.uppercased() else { return nil }
        if let contained = containers[first], argv.count > 1 {
            return didYouMean(argv[1].uppercased(), among: contained).map { "\(first) \($0)" }
        }
        return didYouMean(first, among: all.map(\.name).filter { !$0.contains(" ") })
    }

    /// Ordinary commands of applications that irreversibly remove keys.
    private static let deletingKeys: Set<String> = ["DEL", "GETDEL", "RENAME", "UNLINK"]

    /// Commands that run other commands, which may write.
    private static let runningCommands: Set<String> = ["EVAL", "EVALSHA", "EXEC", "FCALL"]

    /// Directives whose change drops connections or locks clients out.
    private static let disruptiveDirectives: Set<String> = [
        "bind", "cluster-port", "maxclients", "port", "protected-mode", "requirepass", "tls-port",
    ]
}

import ClusterModel
import Facts
package import Localization
import RuleFormat
import Rules

/// The evidence that links a finding to its cause.
package enum Witness: Sendable, Hashable {
    /// The consequence must follow from the cause, on the same node, link, shard or slots.
    case necessity
    case topic(String)
    case command(String)
    case client(String)
    case share(percent: Int64)
    case time

    /// A smaller share leaves most of the shortage unexplained.
    private static let minSharePercent: Int64 = 25

    /// Nil if the two findings have no witness of this kind.
    init?(_ kind: WitnessKind, cause: Finding, consequence: Finding) {
        let witness: Witness? =
            switch kind {
            case .topic:
                cause.subjects.topics.intersection(consequence.subjects.topics).min().map { .topic(String($0)) }
            case .command: cause.commands.intersection(consequence.commands).min().map(Witness.command)
            case .client: cause.clientHosts.intersection(consequence.clientHosts).min().map(Witness.client)
            case .share:
                cause.row["share_percent"]?.integer.flatMap {
                    $0 < Self.minSharePercent ? nil : .share(percent: min($0, 100))
                }
            case .time: consequence.period.flatMap { cause.period?.coincides(with: $0) } == true ? .time : nil
            }
        guard let witness else { return nil }
        self = witness
    }

    /// The name of its kind in reports for programs.
    package var name: String {
        switch self {
        case .necessity: "necessity"
        case .topic: WitnessKind.topic.rawValue
        case .command: WitnessKind.command.rawValue
        case .client: WitnessKind.client.rawValue
        case .share: WitnessKind.share.rawValue
        case .time: WitnessKind.time.rawValue
        }
    }

    /// A phrase such as `linked by the same command, SORT`.
    package func text(in language: Language) -> String {
        switch self {
        case .necessity: language.localized("must follow from its cause")
        case .topic(let name): language.localized("linked by the same error or setting, \(name)")
        case .command(let name): language.localized("linked by the same command, \(name)")
        case .client(let host): language.localized("linked by the same client, \(host)")
        case .share(let percent): language.localized("linked by the measured share of its cause, \("\(percent)%")")
        case .time: language.localized("linked by times that coincide")
        }
    }
}

extension Finding {
    /// In capitals, with a space before a subcommand.
    fileprivate var commands: Set<String> {
        Set(items(in: "command", "commands").map { $0.uppercased().replacing("|", with: " ") })
    }

    /// The hosts that open the connections which the finding is about.
    fileprivate var clientHosts: Set<String> {
        let origins = items(in: "client", "client_host") + [subjects.pair?.from].compactMap(\.self)
        return Set(origins.map { Endpoint($0)?.host ?? $0 })
    }

    private func items(in columns: String...) -> [String] {
        columns.compactMap { row[$0]?.text }.flatMap { $0.split(separator: ",") }
            .map { String($0.drop { $0 == " " }) }
    }
}

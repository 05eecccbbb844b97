package import ClusterModel
package import Localization

/// Why nothing may change while some members could not be queried.
package enum PartialView: Refusal, Equatable {
    case unqueriedMembers([NodeName])
    case unqueriedSentinels(hosts: [String])
    case unqueriedMasters([NodeName])
    case minority(unreached: [String], masterCount: Int)
    case skippedNode(reason: String)

    package func text(in language: Language) -> String {
        switch self {
        case .unqueriedMembers(let names):
            language.localized(
                """
                rcdoctor could not query \(language.names(names)). Changing roles is unsafe while an unexamined server \
                or Sentinel may still be running.
                """
            )
        case .unqueriedSentinels(let hosts):
            language.localized(
                """
                Sentinels on \(language.names(hosts)) monitor these servers, but could not be queried. Pass the \
                Sentinels' addresses to rcdoctor too.
                """
            )
        case .minority(let unreached, let masterCount):
            "\(unreached.count) of \(masterCount) masters can't be reached (\(unreached.joined(separator: ", "))). "
                + "This may be the minority side of a network partition, so rcdoctor will not change slot ownership, "
                + "roles or membership."
        case .skippedNode(let reason):
            reason
        case .unqueriedMasters(let masters):
            "\(masters.joined(separator: ", ")) can't be queried and may hold some of the affected slots or "
                + "keys. Recover or remove each unavailable master, then run rcdoctor fix again."
        }
    }
}

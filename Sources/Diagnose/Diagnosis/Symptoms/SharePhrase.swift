import Facts
package import Localization
import Rules

/// Placeholders that describe a row of `load_share` or `queue`; each is empty if the row lacks the data.
package enum SharePhrase: String, CaseIterable {
    /// ", from 10.0.3.7 (redis-py, user web; counted)"
    case who
    /// " `sess:*`"
    case whichKeys = "which_keys"
    /// " `billing`"
    case whichGroup = "which_group"
    /// "; at this rate it is full in 4 min"
    case timeLeft = "time_left"

    /// - Parameter cell: the value of a column of `load_share`.
    package static func who(_ language: Language, cell: (String) -> String?) -> String {
        guard let host = cell("client_host") else { return "" }
        let user = cell("user").flatMap { $0 == "default" ? nil : language.localized("user \($0)") }
        let basis = cell("basis") == "sampled" ? language.localized("sampled") : language.localized("counted")
        let details = [cell("pod"), cell("client_name"), cell("library"), user].compactMap(\.self).joined(
            separator: ", "
        )
        let note = details.isEmpty ? basis : "\(details); \(basis)"
        return cell("basis") == "sampled"
            ? language.localized(", probably from \(host) (\(note))") : language.localized(", from \(host) (\(note))")
    }

    func text(_ row: ResultRow?, in language: Language) -> String {
        func cell(_ name: String) -> String? { row?[name]?.text }
        switch self {
        case .who:
            return Self.who(language, cell: cell)
        case .whichKeys:
            return cell("keys").map { " `\($0)`" } ?? ""
        case .whichGroup:
            return cell("group_name").map { " `\($0)`" } ?? ""
        case .timeLeft:
            guard let seconds = row?["seconds_left"]?.integer, (1..<86_400).contains(seconds) else { return "" }
            let time = Formatter.duration(seconds, in: language)
            return language.localized("; at this rate the limit will be reached in \(time)")
        }
    }
}

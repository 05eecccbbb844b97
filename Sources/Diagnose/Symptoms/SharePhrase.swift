import Facts
import Localization
import Rules

/// Placeholders that put a row of `load_share` or `queue` into words; each is empty where the row does not tell.
enum SharePhrase: String, CaseIterable {
    /// ", from 10.0.3.7 (redis-py, user web; sampled)"
    case who
    /// " `sess:*`"
    case whichKeys = "which_keys"
    /// "; at this rate it is full in 4 min"
    case timeLeft = "time_left"
    /// How to learn what the row leaves open, as lines of advice.
    case more

    func text(_ row: ResultRow?, _ language: Language) -> String {
        func cell(_ name: String) -> String? { row?[name]?.text }
        switch self {
        case .who:
            guard let host = cell("client_host") else { return "" }
            let user = cell("user").flatMap { $0 == "default" ? nil : language.either("user \($0)", "用户 \($0)") }
            let basis = cell("basis") == "sampled" ? language.either("sampled", "抽样") : language.either("counted", "计数")
            let details = [cell("pod"), cell("client_name"), cell("library"), user].compactMap(\.self).joined(
                separator: ", "
            )
            let note = details.isEmpty ? basis : "\(details); \(basis)"
            return language.either(", from \(host) (\(note))", "，来自 \(host)（\(note)）")
        case .whichKeys:
            return cell("keys").map { " `\($0)`" } ?? ""
        case .timeLeft:
            guard let seconds = row?["seconds_left"]?.integer, (1..<86_400).contains(seconds) else { return "" }
            let time = Formatter.duration(seconds, in: language)
            return language.either("; at this rate it is full in \(time)", "；照此速度 \(time)后就会用满")
        case .more:
            var lines: [String] = []
            if row?["has_keys"]?.integer == 1, cell("keys") == nil {
                lines.append(
                    language.either(
                        "Add --include-user-data to see the names of keys and clients.",
                        "加上 --include-user-data 可以看到键名和客户端名。"
                    )
                )
            }
            if row?.columns.contains("client_host") == true, cell("client_host") == nil, let node = cell("node") {
                lines.append(
                    language.either(
                        "The server does not show who it is. A capture does, run on its machine:",
                        "服务器没有显示是谁。在它的机器上抓包可以看到："
                    )
                )
                lines.append("  rcdoctor scan \(node) --capture 10s --include-user-data")
            }
            return lines.joined(separator: "\n")
        }
    }
}

import Localization
import RuleFormat

/// Who sees whom, as a table with a label in every unhealthy cell.
struct ViewSection {
    let matrix: ViewMatrix
    let language: Language

    var html: String {
        """
        <section id="views" aria-labelledby="views-title">
        <h2 id="views-title">\(title)</h2>
        \(matrix.subjects.isEmpty ? "<p>\(agreement)</p>" : table)
        </section>
        """
    }

    private var table: String {
        let head = matrix.subjects.map { "<th scope=\"col\">\(HTML.name($0, limit: 40))</th>" }.joined()
        let rows = matrix.lines.map { line in
            let cells = line.cells.map { "<td class=\"\($0.rawValue)\">\(word($0))</td>" }.joined()
            return "<tr><th scope=\"row\">\(observers(line))</th>\(cells)</tr>"
        }
        return """
            <div class="wide" tabindex="0" role="region" aria-label="\(title)"><table class="views"><thead><tr>\
            <th scope="col">\(language.either("as seen by", "观察者"))</th>\(head)</tr></thead>\
            <tbody>\(rows.joined(separator: "\n"))</tbody></table></div>
            \(matrix.leftOut > 0 ? "<p class=\"legend\">\(leftOut)</p>" : "")
            """
    }

    private var title: String { language.either("Who sees whom", "谁看见谁") }

    private var agreement: String {
        language.either(
            "Every node that answered sees all \(matrix.leftOut) members as healthy.",
            "每个应答的节点都认为全部 \(matrix.leftOut) 个成员正常。"
        )
    }

    private var leftOut: String {
        let others = matrix.leftOut == 1 ? "other member is" : "other \(matrix.leftOut) members are"
        return language.either("The \(others) healthy in every view.", "其余 \(matrix.leftOut) 个成员在所有视图中都正常。")
    }

    private func observers(_ line: ViewMatrix.Line) -> String {
        let count = line.observers.count
        if matrix.lines.count == 1, count > 1 {
            return language.either("all \(count) nodes that answered", "全部 \(count) 个应答的节点")
        }
        let names = line.observers.prefix(count > 5 ? 3 : 5).map { HTML.name($0, limit: 40) }.joined(separator: " ")
        return count > 5 ? names + language.either(" and \(count - 3) more", " 等 \(count) 个节点") : names
    }

    private func word(_ cell: ViewMatrix.Cell) -> String {
        switch cell {
        case .ok: "ok"
        case .disconnected: language.either("no link", "无连接")
        case .pfail: "fail?"
        case .fail: "fail"
        case .noaddr: language.either("no address", "无地址")
        case .unknown: language.either("not listed", "未列出")
        case .handshake: language.either("handshake", "握手中")
        }
    }
}

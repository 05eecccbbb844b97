import ClusterModel
import Diagnosis
import Localization
import RuleFormat
import Rules

/// The report as a self-contained HTML page that works offline and without JavaScript.
package struct HTMLReport {
    let report: Report
    private let picture: ClusterPicture?
    private let nonce: String

    package init(_ report: Report) throws {
        self.report = report
        picture = try report.facts.flatMap { try ClusterPicture($0, labels: report.labels) }
        nonce = HTML.nonce()
    }

    package var text: String {
        """
        <!DOCTYPE html>
        <html lang="\(language.localized("en"))">
        <head>
        <meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'nonce-\(nonce)'; \
        script-src 'nonce-\(nonce)'; img-src data:; base-uri 'none'; form-action 'none'">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <meta name="referrer" content="no-referrer">
        <link rel="icon" href="data:,">
        <title>\(HTML.text(targets)): \(HTML.text(verdict)) · rcdoctor</title>
        <style nonce="\(nonce)">\(PageFiles.style)</style>
        </head>
        <body data-copy="\(copy)" data-copied="\(language.localized("Copied"))" \
        data-selected="\(language.localized("Selected"))">
        <a class="skip" href="#findings">\(language.localized("Skip to the findings"))</a>
        \(header)
        \(navigation)
        <main>
        \(FindingsSection(report: report).html)
        \(inputs)
        \(capture)
        \(drawings)
        \(LogEventsSection(report: report).html)
        \(RulesSection(report: report).html)
        </main>
        <footer>rcdoctor \(HTML.text(report.toolVersion)) · \
        \(language.localized("took "))\(language.seconds("\((report.source.seconds * 100).rounded() / 100)")) · \
        \(language.localized("this page contains no passwords"))</footer>
        <script nonce="\(nonce)">\(PageFiles.script)</script>
        </body>
        </html>

        """
    }

    /// The HTML fragments for the live page, keyed by section id.
    package var parts: [String: String] {
        var parts = ["facts": facts, "findings": FindingsSection(report: report).html]
        guard let picture else { return parts }
        parts["topology"] = picture.table.html(language: language)
        parts["slots"] = SlotSection(picture: picture, labels: report.labels, language: language).html
        parts["views"] =
            picture.views.map { ViewSection(matrix: $0, labels: report.labels, language: language).html } ?? ""
        return parts
    }

    private var language: Language { report.language }

    private var copy: String { language.localized("Copy") }

    private var verdict: String { language.name(of: report.diagnosis.verdict) }

    private var targets: String {
        let addresses = report.labels[report.source.targets].joined(separator: " ")
        return String((report.connection.cluster?.name ?? addresses).prefix(200))
    }

    private var header: String {
        let started = report.source.startTime
        // A very long name must not push the findings off the screen.
        let headline = report.headline(language).replacing(/[!-~]{100,}/) { "\($0.output.prefix(20))…" }
        return """
            <header>
            <p class="subject"><span class="verdict \(report.diagnosis.verdict.rawValue)">\(HTML.text(verdict))</span> \
            <strong>\(HTML.name(targets, limit: 60))</strong> <time>\(HTML.text(started))</time></p>
            <h1 id="headline">\(HTML.text(headline))</h1>
            \(facts)
            \(nextStep)
            </header>
            """
    }

    private var nextStep: String {
        guard let step = report.recommendedStep(in: language) else { return "" }
        var text = language.localized("Next step: ") + report.labels.applied(to: step.text)
        if let command = step.command { text += "\n  " + command }
        if let second = step.alternative {
            text += "\n\(report.labels.applied(to: second.precondition))\n  \(second.command)"
        }
        // Indented lines are commands; consecutive ones share a block, because a command may span several lines.
        var lines = text.split(separator: "\n")[...]
        var html = ""
        while let isCommand = lines.first?.hasPrefix(" ") {
            let run = lines.prefix { $0.hasPrefix(" ") == isCommand }
            lines.removeFirst(run.count)
            let block = run.map { $0.drop(while: \.isWhitespace) }.joined(separator: "\n")
            html += isCommand ? FindingsSection.copyable(block, in: language) : "<p>\(HTML.text(block))</p>"
        }
        return "<div id=\"next-step\">\(html)</div>"
    }

    /// The cluster's key figures; empty if no node was queried.
    private var facts: String {
        let cluster = report.diagnosis.cluster
        guard cluster.nodes > 0, !report.diagnosis.isFromPastedText else { return "" }
        var facts = [
            (language.localized("nodes examined"), portion(cluster.reachable, of: cluster.nodes)),
            (language.localized("masters"), "\(cluster.masters)"),
            (language.localized("replicas"), "\(cluster.replicas)"),
        ]
        if cluster.topology == .cluster {
            // A node that reports cluster_state:fail serves none of its slots.
            let name =
                cluster.nodesDown == 0
                ? language.localized("slots served") : language.localized("slots covered")
            facts.append((name, portion(cluster.slotsServed, of: 16384)))
        } else if cluster.sentinels > 0 {
            facts.append(("Sentinels", "\(cluster.sentinels)"))
        }
        facts.append((language.localized("state"), cluster.state))
        if let version = cluster.version { facts.append((language.localized("version"), version)) }
        let list = facts.map { "<div><dt>\($0.0)</dt><dd>\(HTML.name($0.1))</dd></div>" }.joined()
        return answers + "<dl class=\"facts\">\(list)</dl>"
    }

    private var answers: String {
        let rows = AnswerText.all(of: report, in: language).map { text in
            """
            <div><dt>\(text.question)</dt><dd><strong class="\(text.answer.value.rawValue)">\(text.value)</strong> \
            <span>\(HTML.name(text.reason, limit: 300))</span></dd></div>
            """
        }
        return rows.isEmpty ? "" : "<dl class=\"answers\">\(rows.joined())</dl>"
    }

    private var capture: String {
        guard let overview = report.capture else { return "" }
        return CaptureSection(overview: overview, findings: report.diagnosis.findings, language: language).html
    }

    private var inputs: String {
        let list = InputList(report, language: language)
        let lines = list.entries().map { "\($0.title): \($0.text)" }
        let commands = report.diagnosis.missingOutputs.map { FindingsSection.copyable($0, in: language) }
        guard !lines.isEmpty || !commands.isEmpty else { return "" }
        return """
            <section id="inputs" aria-labelledby="inputs-title">
            <h2 id="inputs-title">\(language.localized("Inputs"))</h2>
            \(lines.map { "<p>\(HTML.text($0))</p>" }.joined())
            \(commands.isEmpty ? "" : "<p>\(list.missingTitle)</p>" + commands.joined())
            </section>
            """
    }

    private func portion(_ some: Int, of all: Int) -> String {
        language.localized("\(some) of \(all)")
    }

    private var navigation: String {
        var links = [("findings", language.localized("Findings"))]
        if report.capture != nil { links.append(("capture", language.localized("Capture"))) }
        if let picture {
            links.append(("topology", language.localized("Nodes")))
            if !picture.owners.isEmpty { links.append(("slots", language.localized("Slots"))) }
            if picture.views != nil { links.append(("views", language.localized("Gossip views"))) }
        }
        links.append(("rules", language.localized("Rules")))
        let list = links.map { "<a href=\"#\($0.0)\">\($0.1)</a>" }.joined()
        return "<nav aria-label=\"\(language.localized("Sections"))\">\(list)</nav>"
    }

    private var drawings: String {
        guard let picture else { return "" }
        return [
            picture.table.html(language: language),
            SlotSection(picture: picture, labels: report.labels, language: language).html,
            picture.views.map { ViewSection(matrix: $0, labels: report.labels, language: language).html } ?? "",
        ].joined(separator: "\n")
    }
}

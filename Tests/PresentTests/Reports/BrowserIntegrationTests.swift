import ClusterModel
import Facts
import Foundation
import Localization
import RuleFormat
import SampleCluster
import TestSupport
import Testing

@testable import Reports

/// The page in a real browser.
@Suite(.integration, .serialized, .requires(.chromium))
struct BrowserIntegrationTests {
    @Test(
        "the verdict is on the first screen; nothing is fetched; pictures, filter, Copy, labels and contrast are right",
        arguments: Browser.Appearance.allCases
    )
    func page(appearance: Browser.Appearance) async throws {
        let store = try PictureSamples.cluster(shards: appearance == .phone ? 150 : 3)
        let evil = "x<script>document.title='pwned'</script>\u{202E}" + String(repeating: "x", count: 10_000) + ":1"
        try store.add([SecretFact(node: "h2:2", name: "masterauth", isSet: false)])
        // Names of many lengths, so that some of them reach the end of a line.
        for length in 1...12 {
            let (node, master) = (
                "redis-\(String(repeating: "a", count: length))-0.cache:6379", "redis-master-0.cache:6379"
            )
            try store.add([
                ReplicaLinkFact(
                    node: NodeName(node),
                    master: NodeName(master),
                    status: "down",
                    neverConnected: true,
                    syncing: false
                )
            ])
        }
        try store.add([NodeFact.sample(evil), NodeFact.sample("h9:9")])
        try store.add([SecretFact(node: NodeName(evil), name: "masterauth", isSet: false)])
        try store.add([
            ReplicaLinkFact(
                node: NodeName(evil),
                master: NodeName(evil),
                status: "down",
                neverConnected: true,
                syncing: false
            )
        ])
        var report = try SampleReport.report(store)
        report.facts = store
        if appearance == .dark { report.language = .chinese }
        let result = try await inspect(report, appearance: appearance, checks: Self.checks)
        #expect(result.console == [], "\(appearance)")
        #expect(result.findings == [], "\(appearance)")
        #expect(result.title.hasSuffix(": \(appearance == .dark ? "有严重问题" : "critical") · rcdoctor"))
    }

    @Test("nothing is red in a healthy cluster, whatever the number of its shards")
    func healthy() async throws {
        let store = try PictureSamples.cluster(shards: 12, isHealthy: true)
        var report = try SampleReport.report(store, rules: [])
        report.facts = store
        let checks = """
            check(all('.nodes .depth-0').length === 12 && all('.slots rect').length === 12, 'shards are missing');
            check(red.length === 0, 'red: ' + red[0]?.outerHTML);
            check(all('.views tr').length === 0, 'a table of equal views');
            """
        #expect(try await inspect(report, appearance: .phone, checks: checks).findings == [])
    }

    /// Loads the page with a script that looks at it.
    private func inspect(_ report: Report, appearance: Browser.Appearance, checks: String) async throws
        -> Browser.Inspection
    {
        let directory = try TemporaryDirectory("page")
        defer { directory.remove() }
        let page = try HTMLReport(report).text
        let nonce = try #require(page.firstMatch(of: /nonce-([0-9a-z]+)/)).1
        let script = "<script nonce=\"\(nonce)\">\(Browser.script(checks))</script>"
        try directory.write(page.replacing("</body>", with: script + "</body>"), to: "page.html")
        try directory.write(Browser.frame("page.html", appearance: appearance), to: "frame.html")
        return try await Browser.inspect("file://\(directory.path)/frame.html", appearance: appearance)
    }

    /// What a person would check by eye, and what axe checks.
    private static let checks = """
        const rest = window.matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
        check(performance.getEntriesByType('resource').length === 0, 'something was fetched');
        check(['en', 'zh-CN'].includes(document.documentElement.lang), 'no language');
        const ids = all('[id]').map(e => e.id);
        check(new Set(ids).size === ids.length, 'an id stands twice');
        for (const link of all('a[href^="#"]')) check(ids.includes(link.hash.slice(1)), 'no target ' + link.hash);
        check(all('.slots rect').length > 3, 'no slot strip');
        check(all('.nodes .failed').length === 2, 'the broken link and the dead replica are not marked');
        check(all('.nodes .failed').every(cell => cell.getBoundingClientRect().right <= innerWidth), 'a mark is off the screen');
        const [critical, error] = ['.critical h3 .label', '.label.error'].map(name => getComputedStyle(all(name)[0]));
        check(critical.backgroundColor !== error.backgroundColor, 'critical looks like error');
        check(red.includes(document.querySelector('.slots .unserved')), 'the slot without an owner is not red');
        for (const svg of all('svg:not([aria-hidden])')) check(svg.getAttribute('aria-label'), 'picture without words');
        for (const input of all('input')) check(input.labels.length === 1, 'input without label');
        for (const button of all('button')) check(button.textContent.trim() && !button.hidden, 'button without words');
        const levels = all('h1,h2,h3,h4').map(h => Number(h.tagName[1]));
        check(levels.every((l, i) => i === 0 || l - levels[i - 1] <= 1), 'a heading level is left out');
        check(all('[tabindex]').every(e => e.tabIndex === 0), 'focus order is not the reading order');
        const copied = [];
        Object.defineProperty(navigator, 'clipboard', { value: { writeText: text => copied.push(text) } });
        for (const button of all('.copy-button')) button.click();
        check(copied.length > 0 && copied.every(text => text.startsWith('rcdoctor fix')), 'copied: ' + copied);
        const search = document.getElementById('search');
        const visible = () => all('.problem').filter(p => !p.hidden).length;
        const whole = visible();
        const type = text => { search.value = text; search.dispatchEvent(new Event('input')); };
        check(whole > 0, 'no problem shown');
        type('nosuchword');
        check(visible() === 0, 'the search hides nothing');
        type('H2:2 masterauth');
        check(visible() === 1, 'the search does not find a node');
        type('');
        for (const box of all('.severity-box')) box.click();
        check(visible() === 0, 'the severities hide nothing');
        for (const box of all('.severity-box')) box.click();
        check(visible() === whole, 'the severities do not show again');
        for (const detail of all('details')) detail.open = true;
        const light = color => numbers(color).slice(0, 3).map(v => v / 255)
          .map(v => v <= 0.03928 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4)
          .reduce((sum, v, i) => sum + v * [0.2126, 0.7152, 0.0722][i], 0);
        const behind = element => {
          for (let e = element; e; e = e.parentElement) {
            const color = getComputedStyle(e).backgroundColor;
            if (numbers(color).length === 3 || numbers(color)[3] > 0) return color;
          }
          return rest === 'dark' ? 'rgb(0,0,0)' : 'rgb(255,255,255)';
        };
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        let seen = 0;
        while (walker.nextNode() && seen < 4000) {
          const text = walker.currentNode;
          const element = text.parentElement;
          if (!text.data.trim() || element.closest('script,style,title,.skip')) continue;
          seen += 1;
          const style = getComputedStyle(element);
          const front = light(element.closest('svg') ? style.fill : style.color);
          const back = light(behind(element));
          const ratio = (Math.max(front, back) + 0.05) / (Math.min(front, back) + 0.05);
          check(ratio >= 4.5, 'contrast ' + ratio.toFixed(1) + ' of ' + text.data.trim().slice(0, 30));
        }
        """
}

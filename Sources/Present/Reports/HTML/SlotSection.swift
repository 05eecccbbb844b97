import Deployment
import Localization
import Rules

/// The 16384 slots as a bar: who owns them, and where something is wrong.
struct SlotSection {
    let picture: ClusterPicture
    let labels: NodeLabels
    let language: Language

    /// The number of series colours in the style sheet; red and amber are reserved for problems.
    private static let colours = 8

    var html: String {
        guard !picture.owners.isEmpty else { return "" }
        // Draw problems last and with an outline, so that even a single slot is visible.
        let owned = picture.slots.filter { problem($0) == nil }
        let faulty = picture.slots.filter { problem($0) != nil }
        let scale = [0, 4096, 8192, 12288, 16383].map { "<span>\($0)</span>" }.joined()
        return """
            <section id="slots" aria-labelledby="slots-title">
            <h2 id="slots-title">\(language.localized("Slots"))</h2>
            <svg class="slots" viewBox="0 0 16384 1" preserveAspectRatio="none" role="img" \
            aria-label="\(HTML.text(summary))">\((owned + faulty).map(bar).joined())\
            \(picture.openSlots.prefix(2000).map(mark).joined())</svg>
            <div class="scale" aria-hidden="true">\(scale)</div>
            \(legend)
            \(problems)
            </section>
            """
    }

    /// The class that colours a shard; the charts of the live page read it from the legend.
    private func style(ofShard number: Int) -> String {
        let master = picture.owners[number]
        guard !master.hasFailed else { return "unserved" }
        let nodes = picture.table.nodes
        guard nodes.count <= Self.colours else { return "series-\(number % Self.colours)" }
        // With a colour for each node, the order of the names keeps the colours the same after a failover.
        return "series-\(nodes.count { labels[$0.address] < labels[master.address] })"
    }

    private var summary: String {
        let count = picture.slots.filter { problem($0) == nil }.reduce(0) { $0 + $1.last - $1.first + 1 }
        return language.localized("\(count) of 16384 slots have one live owner.")
    }

    /// What is wrong with these slots, if anything.
    private func problem(_ segment: SlotSegment) -> String? {
        switch segment.kind {
        case .owned(let shard):
            let master = picture.owners[shard]
            guard master.hasFailed else { return nil }
            return language.localized("master \(labels[master.address]) has failed")
        case .conflict(let claimants):
            let both = labels.applied(to: claimants).replacing(" and ", with: language.localized(" and "))
            return language.localized("claimed by both \(both)")
        case .gap: return language.localized("no owner")
        }
    }

    private func style(_ segment: SlotSegment) -> String {
        switch segment.kind {
        case .owned(let shard): style(ofShard: shard)
        case .conflict: "conflict"
        case .gap: "unserved"
        }
    }

    private func range(_ segment: SlotSegment) -> String {
        segment.first == segment.last ? "\(segment.first)" : "\(segment.first)-\(segment.last)"
    }

    private func bar(_ segment: SlotSegment) -> String {
        let owner = if case .owned(let shard) = segment.kind { picture.owners[shard].address } else { "" }
        return """
            <rect class="\(style(segment))" x="\(segment.first)" width="\(segment.last - segment.first + 1)" height="1">\
            <title>\(range(segment)): \(HTML.text(String((problem(segment) ?? labels[owner]).prefix(200))))</title></rect>
            """
    }

    private func mark(_ open: PictureOpenSlot) -> String {
        "<rect class=\"open\" x=\"\(open.slot)\" width=\"1\" height=\"1\"><title>\(open.slot): \(describe(open))</title></rect>"
    }

    private func describe(_ open: PictureOpenSlot) -> String {
        let node = HTML.text(String(labels[open.node].prefix(200)))
        let peer = HTML.text(String(labels[open.peer].prefix(200)))
        return open.direction == "importing"
            ? language.localized("\(node) is importing it from \(peer)")
            : language.localized("\(node) is migrating it to \(peer)")
    }

    private var legend: String {
        // Failed masters are listed with the problems.
        let items = picture.owners.enumerated().filter { !$0.element.hasFailed }.prefix(60).map { number, master in
            """
            <li data-node="\(HTML.text(String(labels[master.address].prefix(200))))">\
            \(HTML.swatch(style(ofShard: number)))\(HTML.name(labels[master.address], limit: 40)) \
            <span class="detail">\(language.localized("\(master.slotCount, "slot")"))</span></li>
            """
        }
        return "<ul class=\"keys\">\(items.joined())</ul>"
    }

    private var problems: String {
        func item(_ style: String, slots: String, label: String) -> String {
            "<li>\(HTML.swatch(style))<code>\(slots)</code> \(label)</li>"
        }
        let faulty = picture.slots.compactMap { segment in
            problem(segment).map { item(style(segment), slots: range(segment), label: HTML.text($0)) }
        }
        let all =
            faulty.prefix(100)
            + picture.openSlots.prefix(100).map { item("open", slots: "\($0.slot)", label: describe($0)) }
        return all.isEmpty ? "" : "<ul class=\"keys troubles\">\(all.joined())</ul>"
    }
}

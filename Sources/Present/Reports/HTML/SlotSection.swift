import Localization
import RuleFormat

/// The 16384 slots as a bar: who owns them, and where something is wrong.
struct SlotSection {
    let picture: ClusterPicture
    let language: Language

    /// As many as the style sheet has; none of them is red or amber, which mean trouble.
    private static let colours = 8

    var html: String {
        guard picture.hasSlots else { return "" }
        // Trouble is drawn last, and with an outline, so that a single slot shows.
        let (owned, odd) = (picture.slots.filter { trouble($0) == nil }, picture.slots.filter { trouble($0) != nil })
        let scale = [0, 4096, 8192, 12288, 16383].map { "<span>\($0)</span>" }.joined()
        return """
            <section id="slots" aria-labelledby="slots-title">
            <h2 id="slots-title">\(language.either("Slots", "槽"))</h2>
            <svg class="slots" viewBox="0 0 16384 1" preserveAspectRatio="none" role="img" \
            aria-label="\(HTML.text(summary))">\((owned + odd).map(bar).joined())\
            \(picture.openSlots.prefix(2000).map(mark).joined())</svg>
            <div class="scale" aria-hidden="true">\(scale)</div>
            \(legend)
            \(troubles)
            </section>
            """
    }

    /// The class that colours a shard.
    static func style(_ shard: PictureShard, _ number: Int) -> String {
        shard.master.health == .failed ? "unserved" : "series-\(number % colours)"
    }

    private var summary: String {
        let count = picture.slots.filter { trouble($0) == nil }.reduce(0) { $0 + $1.last - $1.first + 1 }
        return language.either("\(count) of 16384 slots have one live owner.", "16384 个槽中有 \(count) 个有唯一且在运行的属主。")
    }

    /// What is wrong with these slots, if anything.
    private func trouble(_ segment: SlotSegment) -> String? {
        switch segment.kind {
        case .owned(let shard):
            let master = picture.shards[shard].master
            guard master.health == .failed else { return nil }
            return language.either("master \(master.address) has failed", "主节点 \(master.address) 已失效")
        case .conflict(let claimants):
            return language.either("claimed by both \(claimants)", "\(claimants.replacing(" and ", with: " 和 ")) 都声称拥有")
        case .gap: return language.either("no owner", "无主")
        }
    }

    private func style(_ segment: SlotSegment) -> String {
        switch segment.kind {
        case .owned(let shard): Self.style(picture.shards[shard], shard)
        case .conflict: "conflict"
        case .gap: "unserved"
        }
    }

    private func range(_ segment: SlotSegment) -> String {
        segment.first == segment.last ? "\(segment.first)" : "\(segment.first)-\(segment.last)"
    }

    private func bar(_ segment: SlotSegment) -> String {
        let owner = if case .owned(let shard) = segment.kind { picture.shards[shard].master.address } else { "" }
        return """
            <rect class="\(style(segment))" x="\(segment.first)" width="\(segment.last - segment.first + 1)" height="1">\
            <title>\(range(segment)): \(HTML.text(String((trouble(segment) ?? owner).prefix(200))))</title></rect>
            """
    }

    private func mark(_ open: PictureOpenSlot) -> String {
        "<rect class=\"open\" x=\"\(open.slot)\" width=\"1\" height=\"1\"><title>\(open.slot): \(words(open))</title></rect>"
    }

    private func words(_ open: PictureOpenSlot) -> String {
        let (node, peer) = (HTML.text(String(open.node.prefix(200))), HTML.text(String(open.peer.prefix(200))))
        return open.direction == "importing"
            ? language.either("\(node) is importing it from \(peer)", "\(node) 正在从 \(peer) 导入")
            : language.either("\(node) is migrating it to \(peer)", "\(node) 正在迁移到 \(peer)")
    }

    private var legend: String {
        let items = picture.shards.enumerated().filter { $0.element.master.slotCount > 0 }.prefix(60).map {
            number,
            shard in
            """
            <li>\(HTML.swatch(Self.style(shard, number)))\(HTML.name(shard.master.address, limit: 40)) \
            <span class="detail">\(language.count(shard.master.slotCount, "slot", "个槽"))</span></li>
            """
        }
        return "<ul class=\"keys\">\(items.joined())</ul>"
    }

    private var troubles: String {
        func item(_ style: String, _ slots: String, _ words: String) -> String {
            "<li>\(HTML.swatch(style))<code>\(slots)</code> \(words)</li>"
        }
        let odd = picture.slots.compactMap { segment in
            trouble(segment).map { item(style(segment), range(segment), HTML.text($0)) }
        }
        let all = odd.prefix(100) + picture.openSlots.prefix(100).map { item("open", "\($0.slot)", words($0)) }
        return all.isEmpty ? "" : "<ul class=\"keys troubles\">\(all.joined())</ul>"
    }
}

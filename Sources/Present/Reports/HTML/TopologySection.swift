import Localization
import RuleFormat

/// The shards as cards: a master, its replicas, and the links between them.
struct TopologySection {
    let picture: ClusterPicture
    let language: Language

    /// With more shards than this, healthy ones are collapsed below the others.
    private static let maxCount = 48

    var html: String {
        """
        <section id="topology" aria-labelledby="topology-title">
        <h2 id="topology-title">\(language.either("Topology", "拓扑"))</h2>
        \(cards)
        \(others)
        </section>
        """
    }

    private var cards: String {
        let shards = Array(picture.shards.enumerated())
        guard shards.count > Self.maxCount else { return grid(shards) }
        let healthy = shards.filter { isHealthy($0.element) }
        let troubled = shards.filter { !isHealthy($0.element) }
        let summary = language.count(healthy.count, "healthy shard", "个正常的分片")
        let isOpen = troubled.isEmpty ? " open" : ""
        return grid(troubled)
            + "<details class=\"healthy-shards\"\(isOpen)><summary>\(summary)</summary>\(grid(healthy))</details>"
    }

    private func grid(_ shards: [(offset: Int, element: PictureShard)]) -> String {
        guard !shards.isEmpty else { return "" }
        let cards = shards.map { card($0.element, number: $0.offset) }
        return "<div class=\"cards\">\(cards.joined(separator: "\n"))</div>"
    }

    private func isHealthy(_ shard: PictureShard) -> Bool {
        shard.nodes.allSatisfy { [.up, .unknown].contains($0.health) && $0.link != "down" }
    }

    private func card(_ shard: PictureShard, number: Int) -> String {
        let former =
            shard.isInferred
            ? language.either("probably its former master", "可能是原主节点") : language.either("former master", "原主节点")
        let nodes =
            [node(shard.master)] + shard.formerMasters.map { node($0, role: former, link: "none") }
            + shard.replicas.map { node($0, link: $0.link == "down" ? "broken" : $0.link == "up" ? "whole" : "none") }
        return """
            <figure class="card"><figcaption>\(title(shard, number))</figcaption>\
            <ul class="nodes">\(nodes.joined())</ul></figure>
            """
    }

    private func title(_ shard: PictureShard, _ number: Int) -> String {
        let count = shard.master.slotCount
        if shard.master.slots.isEmpty, count > 0 {
            return language.servers(masters: 1, replicas: shard.replicas.count, sentinels: 0)
        }
        return HTML.swatch(SlotSection.style(shard, number))
            + language.either("Shard \(number + 1) · ", "分片 \(number + 1) · ") + language.count(count, "slot", "个槽")
    }

    /// Sentinels, empty masters, and servers that are not members.
    private var others: String {
        guard !picture.loose.isEmpty else { return "" }
        let nodes = picture.loose.map { node in
            let role =
                if node.role == "sentinel" {
                    "Sentinel"
                } else if !node.isMember {
                    language.either("not a member", "不是成员")
                } else if node.role != "master" {
                    language.either("replica, shard unknown", "从节点，所属分片未知")
                } else if node.health == .failed {
                    language.either("master, former shard unknown", "主节点，原分片未知")
                } else {
                    language.either("master without slots", "没有槽的主节点")
                }
            return self.node(node, role: role)
        }
        let title = language.either("Other nodes", "其他节点")
        return "<h3>\(title)</h3><ul class=\"nodes loose\">\(nodes.joined())</ul>"
    }

    /// - Parameter link: the class of the line that leads to it from its master.
    private func node(_ node: PictureNode, role: String? = nil, link: String? = nil) -> String {
        let role =
            role ?? (node.role == "master" ? language.either("master", "主节点") : language.either("replica", "从节点"))
        // A machine that is known only by the node's address adds nothing.
        let name = node.machine.flatMap { $0 == "loopback" || node.address.hasPrefix($0 + ":") ? nil : $0 }
        let machine = name.map { " · " + language.either("on ", "位于 ") + HTML.name($0, limit: 40) } ?? ""
        let broken =
            node.link == "down" ? " · <span class=\"failed\">\(language.either("link down", "复制连接断开"))</span>" : ""
        let title = HTML.text(String([node.id, node.version].compactMap(\.self).joined(separator: " ").prefix(200)))
        return """
            <li\(link.map { " class=\"link \($0)\"" } ?? "") title="\(title)">\
            <span class="mark \(node.health.rawValue)" aria-hidden="true">\(Self.mark(node.health))</span>\
            <code>\(HTML.name(node.address))</code><span class="detail">\(role) · \
            <span class="\(node.health.rawValue)">\(status(node))</span>\(broken)\(machine)</span></li>
            """
    }

    private func status(_ node: PictureNode) -> String {
        switch node.health {
        case .up: language.either("up", "正常")
        case .unknown: language.either("not checked", "未检查")
        case .suspected: language.either("suspected to be down", "疑似宕机")
        case .failed where node.state == "refused": language.either("down", "已宕机")
        case .failed: language.either("marked as failed", "被标记为失效")
        case .silent: refusal(node.state)
        }
    }

    private func refusal(_ state: String) -> String {
        switch state {
        case "no_password": language.either("requires a password", "需要密码")
        case "wrong_password": language.either("refuses the password", "拒绝该密码")
        case "no_permission": language.either("permission denied", "权限不足")
        case "protected": language.either("in protected mode", "处于保护模式")
        case "max_clients": language.either("at its client limit", "连接数已满")
        case "busy": language.either("busy with a script", "正忙于执行脚本")
        case "loading": language.either("loading its data", "正在加载数据")
        case "not_cluster": language.either("not in cluster mode", "未启用集群模式")
        case "tls": language.either("TLS error", "TLS 错误")
        case "not_redis", "unsupported": language.either("not Redis or Valkey", "不是 Redis 或 Valkey")
        default: language.either("not responding", "没有应答")
        }
    }

    private static func mark(_ health: PictureNode.Health) -> String {
        switch health {
        case .up: "●"
        case .suspected: "◐"
        case .unknown, .silent: "○"
        case .failed: "✕"
        }
    }
}

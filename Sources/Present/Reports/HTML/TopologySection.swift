import Localization
import RuleFormat
import Rules

/// The shards as cards: a master, its replicas, and the links between them.
struct TopologySection {
    let picture: ClusterPicture
    let labels: NodeLabels
    let language: Language

    /// With more shards than this, healthy ones are collapsed below the others.
    private static let maxCount = 48

    var html: String {
        """
        <section id="topology" aria-labelledby="topology-title">
        <h2 id="topology-title">\(language.localized("Topology"))</h2>
        \(cards)
        \(others)
        </section>
        """
    }

    private var cards: String {
        let shards = Array(picture.shards.enumerated())
        guard shards.count > Self.maxCount else { return grid(shards) }
        let healthy = shards.filter { isHealthy($0.element) }
        let unhealthy = shards.filter { !isHealthy($0.element) }
        let summary = language.localized("\(healthy.count, "healthy shard")")
        let isOpen = unhealthy.isEmpty ? " open" : ""
        return grid(unhealthy)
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
            ? language.localized("probably its former master") : language.localized("former master")
        let nodes =
            [node(shard.master)] + shard.formerMasters.map { node($0, role: former, link: "none") }
            + shard.replicas.map { node($0, link: $0.link == "down" ? "broken" : $0.link == "up" ? "whole" : "none") }
        return """
            <figure class="card"><figcaption>\(title(shard, number: number))</figcaption>\
            <ul class="nodes">\(nodes.joined())</ul></figure>
            """
    }

    private func title(_ shard: PictureShard, number: Int) -> String {
        let count = shard.master.slotCount
        if shard.master.slots.isEmpty, count > 0 {
            return language.servers(masters: 1, replicas: shard.replicas.count, sentinels: 0)
        }
        return HTML.swatch(SlotSection.style(shard, number: number))
            + language.localized("Shard \(number + 1) · ") + language.localized("\(count, "slot")")
    }

    /// Sentinels, empty masters, and servers that are not members.
    private var others: String {
        guard !picture.otherNodes.isEmpty else { return "" }
        let nodes = picture.otherNodes.map { node in
            let role =
                if node.role == "sentinel" {
                    "Sentinel"
                } else if !node.isMember {
                    language.localized("not a member")
                } else if node.role != "master" {
                    language.localized("replica, shard unknown")
                } else if node.health == .failed {
                    language.localized("master, former shard unknown")
                } else {
                    language.localized("master without slots")
                }
            return self.node(node, role: role)
        }
        let title = language.localized("Other nodes")
        return "<h3>\(title)</h3><ul class=\"nodes loose\">\(nodes.joined())</ul>"
    }

    /// - Parameter link: the class of the line that leads to it from its master.
    private func node(_ node: PictureNode, role: String? = nil, link: String? = nil) -> String {
        let role =
            role ?? (node.role == "master" ? language.localized("master") : language.localized("replica"))
        // A machine that is known only by the node's address adds nothing.
        let name = node.machine.flatMap { $0 == "loopback" || node.address.hasPrefix($0 + ":") ? nil : $0 }
        let machine = name.map { " · " + language.localized("on ") + HTML.name($0, limit: 40) } ?? ""
        let broken =
            node.link == "down" ? " · <span class=\"failed\">\(language.localized("link down"))</span>" : ""
        let address = labels.pod(of: node.address).map { _ in node.address }
        let title = HTML.text(
            String([address, node.id, node.version].compactMap(\.self).joined(separator: " ").prefix(200))
        )
        return """
            <li\(link.map { " class=\"link \($0)\"" } ?? "") title="\(title)">\
            <span class="mark \(node.health.rawValue)" aria-hidden="true">\(Self.mark(node.health))</span>\
            <code>\(HTML.name(labels[node.address]))</code><span class="detail">\(role) · \
            <span class="\(node.health.rawValue)">\(status(node))</span>\(broken)\(machine)</span></li>
            """
    }

    private func status(_ node: PictureNode) -> String {
        switch node.health {
        case .up: language.localized("up")
        case .unknown: language.localized("not checked")
        case .suspected: language.localized("suspected to be down")
        case .failed where node.state == "refused": language.localized("down")
        case .failed: language.localized("marked as failed")
        case .silent: refusal(node.state)
        }
    }

    private func refusal(_ state: String) -> String {
        switch state {
        case "no_password": language.localized("requires a password")
        case "wrong_password": language.localized("refuses the password")
        case "no_permission": language.localized("permission denied")
        case "protected": language.localized("in protected mode")
        case "max_clients": language.localized("at its client limit")
        case "busy": language.localized("busy with a script")
        case "loading": language.localized("loading its data")
        case "not_cluster": language.localized("not in cluster mode")
        case "tls": language.localized("TLS error")
        case "not_redis", "unsupported": language.localized("not Redis or Valkey")
        default: language.localized("not responding")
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

import ClusterModel
import Facts
import HostAccess
import Platform
import Samples

/// The network paths from a host to remote nodes: interfaces, routes, and TCP statistics.
struct NetworkReader {
    let files: FileTree

    func facts(_ view: PeerView) -> (cards: [NetworkCardFact], paths: [NetworkPathFact]) {
        let hosts = Set(view.peers.map(\.endpoint.host)).sorted()
        guard !hosts.isEmpty else { return ([], []) }
        let interfaces = interfaces()
        let routes = Self.routes(files.output(of: ShellQuery.routes, arguments: hosts) ?? "")
        let neighbours = neighbours()
        let queues = files.output(of: "tc", arguments: ["-s", "qdisc"]) ?? ""
        let statisticsByHost = tcpStatistics(hosts, view: view)
        var cards: [NetworkCardFact] = []
        var paths: [NetworkPathFact] = []
        for (node, endpoint) in view.origins {
            let home = interfaces.first { $0.addresses.contains { $0.host == endpoint.host } }
            let network = home?.addresses.first { $0.host == endpoint.host }?.network
            if let home {
                cards.append(
                    NetworkCardFact(
                        node: node,
                        device: home.name,
                        mtu: home.mtu,
                        card: home.card,
                        queue: home.queue,
                        errors: errors(home.name),
                        resent: PeerProbe(files: files).retransmissions(view),
                        linkLosses: files.integer("/sys/class/net/\(home.name)/carrier_down_count"),
                        shaper: Self.shaper(of: home.name, in: queues)
                    )
                )
            }
            for peer in view.peers {
                let host = peer.endpoint.host
                let statistics = statisticsByHost[host]
                guard let route = routes[host] else { continue }
                paths.append(
                    NetworkPathFact(
                        node: node,
                        peer: peer.name.text,
                        device: route.device,
                        home: home?.name,
                        gateway: route.gateway,
                        near: network?.contains(host),
                        route: route.text,
                        card: neighbours[host],
                        roundTrip: statistics?.roundTrip,
                        sent: statistics?.sent,
                        resent: statistics?.resent
                    )
                )
            }
        }
        return (cards, paths)
    }

    // MARK: - Interfaces

    private struct Interface {
        let name: String
        let mtu: Int?
        let queue: String?
        let card: String?
        var addresses: [(host: String, network: AddressRange?)] = []
    }

    /// `2: eth0@if7: <UP> mtu 1500 qdisc noqueue state UP …\    link/ether 02:…`, `2: eth0    inet 10.0.0.1/24 scope …`.
    private func interfaces() -> [Interface] {
        var all = lines("ip", "-o", "link").compactMap { fields -> Interface? in
            guard fields.count > 2 else { return nil }
            return Interface(
                name: String(fields[1].prefix { $0 != "@" && $0 != ":" }),
                mtu: Self.value(after: "mtu", in: fields).flatMap { Int($0) },
                queue: Self.value(after: "qdisc", in: fields),
                card: Self.value(after: "link/ether", in: fields)
            )
        }
        for fields in lines("ip", "-o", "address") where fields.count > 3 {
            guard let index = all.firstIndex(where: { $0.name == fields[1] }) else { continue }
            all[index].addresses.append((String(fields[3].prefix { $0 != "/" }), AddressRange(fields[3])))
        }
        return all
    }

    /// Returns the traffic shaper of a device, if it is queueing or dropping packets.
    ///
    /// Parses `tc -s qdisc`: `qdisc tbf 8001: dev eth0 root rate 1Mbit …`, `Sent 9 bytes 8 pkt (dropped 7, …)`,
    /// `backlog 6b 5p …`.
    static func shaper(of device: String, in queues: String) -> String? {
        queues.split(separator: "qdisc ").first { queue in
            let fields = queue.split { $0.isWhitespace || "(),".contains($0) }
            guard ["tbf", "htb", "hfsc", "cake", "netem"].contains(fields.first),
                value(after: "dev", in: fields) == device
            else { return false }
            let sent = value(after: "bytes", in: fields)
            let dropped = value(after: "dropped", in: fields)
            let waiting = fields.first { $0.hasSuffix("p") && Int($0.dropLast()) != nil }.flatMap { Int($0.dropLast()) }
            if let waiting, waiting >= 5 { return true }
            let droppedPackets = Int(dropped ?? "") ?? 0
            let sentPackets = Int(sent ?? "") ?? 0
            return droppedPackets > sentPackets / 100
        }.map { String($0.prefix { !$0.isNewline }.prefix(200)) }
    }

    private func errors(_ device: String) -> Int? {
        let line = (files.text("/proc/net/dev") ?? "").split(separator: "\n").first { line in
            line.drop { $0 == " " }.hasPrefix(device + ":")
        }
        let numbers = line?.split(separator: ":").last?.split(separator: " ").compactMap { Int($0) } ?? []
        return numbers.count > 10 ? numbers[2].plus(numbers[10]) : nil
    }

    /// Hardware addresses of other hosts, by IP address: `10.0.0.4 dev eth0 lladdr 02:… REACHABLE`.
    private func neighbours() -> [String: String] {
        var cards: [String: String] = [:]
        for fields in lines("ip", "neigh") {
            if let host = fields.first, let card = Self.value(after: "lladdr", in: fields) {
                cards[String(host)] = card
            }
        }
        return cards
    }

    private func lines(_ executable: String, _ arguments: String...) -> [[Substring]] {
        (files.output(of: executable, arguments: arguments) ?? "").split(separator: "\n").map { line in
            line.split { $0.isWhitespace || $0 == "\\" }
        }
    }

    private static func value(after name: String, in fields: [Substring]) -> String? {
        fields.firstIndex { $0 == name }.flatMap { $0 + 1 < fields.count ? String(fields[$0 + 1]) : nil }
    }

    // MARK: - Routes

    private struct Route {
        var device: String?
        var gateway: String?
        var text: String?
    }

    /// Two lines for each address: `> 10.0.0.4 via 10.0.0.1 dev eth0 src …`, `< 10.0.0.0/24 dev eth0 …`, the entry that applies.
    private static func routes(_ text: String) -> [String: Route] {
        var routes: [String: Route] = [:]
        var host = ""
        for line in text.split(separator: "\n") {
            let fields = line.split(separator: " ")
            guard fields.count > 1 else { continue }
            if fields[0] == ">" {
                host = String(fields[1])
                var route = Route(device: value(after: "dev", in: fields), gateway: value(after: "via", in: fields))
                // `RTNETLINK answers: Permission denied` for a prohibit route.
                if route.device == nil { route.text = fields.dropFirst(2).joined(separator: " ") }
                // Any other error is not the kernel's: ip is not installed, or the host is a name.
                if route.device != nil || line.contains("RTNETLINK") { routes[host] = route }
            } else if fields[0] == "<",
                fields.contains("dev") || ["prohibit", "blackhole", "unreachable", "throw"].contains(fields[1])
            {
                routes[host]?.text = fields.dropFirst().filter { !["linkdown", "\\"].contains($0) }.joined(
                    separator: " "
                )
            }
        }
        return routes
    }

    // MARK: - Open connections

    private struct TCPStatistics {
        var roundTrip: Double?
        var sent = 0
        var resent = 0
    }

    /// TCP statistics of the connections to nodes, by host.
    ///
    /// `ESTAB 0 0 10.0.0.1:40000 10.0.0.4:17000`, and below it, indented, `cubic rtt:0.1/0.05 retrans:0/3 …`.
    private func tcpStatistics(_ hosts: [String], view: PeerView) -> [String: TCPStatistics] {
        var filter: [String] = []
        for host in hosts {
            filter += (filter.isEmpty ? [] : ["or"]) + ["dst", host.contains(":") ? "[\(host)]" : host]
        }
        var statisticsByHost: [String: TCPStatistics] = [:]
        var host: String?
        for line in (files.output(of: "ss", arguments: ["-tin"] + filter) ?? "").split(separator: "\n") {
            let columns = line.split(whereSeparator: \.isWhitespace)
            guard line.first?.isWhitespace == true else {
                host = nil
                guard columns.count > 4, columns[0] == "ESTAB" else { continue }
                let ends = [columns[3], columns[4]].compactMap { Endpoint(String($0)) }
                guard ends.count == 2, ends.contains(where: { view.ports.contains($0.port) }) else { continue }
                host = Endpoint.unmapped(ends[1].host)
                continue
            }
            guard let host else { continue }
            let fields = Dictionary(
                columns.compactMap { word -> (Substring, Substring)? in
                    let parts = word.split(separator: ":", maxSplits: 1)
                    return parts.count == 2 ? (parts[0], parts[1]) : nil
                }
            ) { first, _ in first }
            // A connection that gets no more replies indicates a blocked path, not a lossy one.
            if let backoff = fields["backoff"].flatMap({ Int($0) }), backoff > 1 { continue }
            var statistics = statisticsByHost[host] ?? TCPStatistics()
            if let time = fields["rtt"].flatMap({ Double($0.prefix { $0 != "/" }) }) {
                statistics.roundTrip = min(statistics.roundTrip ?? time, time)
            }
            statistics.sent = statistics.sent.plus(
                (fields["data_segs_out"] ?? fields["segs_out"]).flatMap { Int($0) } ?? 0
            )
            statistics.resent = statistics.resent.plus(
                fields["retrans"]?.split(separator: "/").last.flatMap { Int($0) } ?? 0
            )
            statisticsByHost[host] = statistics
        }
        return statisticsByHost
    }
}

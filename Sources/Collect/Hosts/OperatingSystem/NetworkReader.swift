import ClusterModel
import Facts
import MachineAccess
import Nodes
import Platform

/// The network paths from a machine to remote nodes: interfaces, routes, and TCP statistics.
struct NetworkReader {
    let files: FileTree

    func facts(_ view: PeerView) -> (cards: [NetworkCardFact], paths: [NetworkPathFact]) {
        let hosts = Set(view.peers.map(\.endpoint.host)).sorted()
        guard !hosts.isEmpty else { return ([], []) }
        let interfaces = interfaces()
        let routes = Self.routes(files.output(of: ShellQuery.routes, arguments: hosts) ?? "")
        let neighbours = neighbours()
        let queues = files.output(of: "tc", arguments: ["-s", "qdisc"]) ?? ""
        let flights = flights(hosts, view: view)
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
                        resent: PeerProbe(files: files).resent(view),
                        linkLosses: files.integer("/sys/class/net/\(home.name)/carrier_down_count"),
                        shaper: Self.shaper(of: home.name, in: queues)
                    )
                )
            }
            for peer in view.peers {
                let host = peer.endpoint.host
                let flight = flights[host]
                guard let route = routes[host] else { continue }
                paths.append(
                    NetworkPathFact(
                        node: node,
                        peer: peer.name,
                        device: route.device,
                        home: home?.name,
                        gateway: route.gateway,
                        near: network?.contains(host),
                        route: route.text,
                        card: neighbours[host],
                        roundTrip: flight?.roundTrip,
                        sent: flight?.sent,
                        resent: flight?.resent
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
        var all = lines("ip", "-o", "link").compactMap { words -> Interface? in
            guard words.count > 2 else { return nil }
            return Interface(
                name: String(words[1].prefix { $0 != "@" && $0 != ":" }),
                mtu: Self.value(after: "mtu", in: words).flatMap { Int($0) },
                queue: Self.value(after: "qdisc", in: words),
                card: Self.value(after: "link/ether", in: words)
            )
        }
        for words in lines("ip", "-o", "address") where words.count > 3 {
            guard let index = all.firstIndex(where: { $0.name == words[1] }) else { continue }
            all[index].addresses.append((String(words[3].prefix { $0 != "/" }), AddressRange(words[3])))
        }
        return all
    }

    /// Returns the traffic shaper of a device, if it is queueing or dropping packets.
    ///
    /// Parses `tc -s qdisc`: `qdisc tbf 8001: dev eth0 root rate 1Mbit …`, `Sent 9 bytes 8 pkt (dropped 7, …)`,
    /// `backlog 6b 5p …`.
    static func shaper(of device: String, in queues: String) -> String? {
        queues.split(separator: "qdisc ").first { queue in
            let words = queue.split { $0.isWhitespace || "(),".contains($0) }
            guard ["tbf", "htb", "hfsc", "cake", "netem"].contains(words.first),
                value(after: "dev", in: words) == device
            else { return false }
            let (sent, dropped) = (value(after: "bytes", in: words), value(after: "dropped", in: words))
            let waiting = words.first { $0.hasSuffix("p") && Int($0.dropLast()) != nil }.flatMap { Int($0.dropLast()) }
            return waiting ?? 0 >= 5 || Int(dropped ?? "") ?? 0 > (Int(sent ?? "") ?? 0) / 100
        }.map { String($0.prefix { !$0.isNewline }.prefix(200)) }
    }

    private func errors(_ device: String) -> Int? {
        let line = (files.text("/proc/net/dev") ?? "").split(separator: "\n").first { line in
            line.drop { $0 == " " }.hasPrefix(device + ":")
        }
        let numbers = line?.split(separator: ":").last?.split(separator: " ").compactMap { Int($0) } ?? []
        return numbers.count > 10 ? numbers[2].plus(numbers[10]) : nil
    }

    /// Hardware addresses of other machines, by IP address: `10.0.0.4 dev eth0 lladdr 02:… REACHABLE`.
    private func neighbours() -> [String: String] {
        var cards: [String: String] = [:]
        for words in lines("ip", "neigh") {
            if let host = words.first, let card = Self.value(after: "lladdr", in: words) { cards[String(host)] = card }
        }
        return cards
    }

    private func lines(_ program: String, _ arguments: String...) -> [[Substring]] {
        (files.output(of: program, arguments: arguments) ?? "").split(separator: "\n").map { line in
            line.split { $0.isWhitespace || $0 == "\\" }
        }
    }

    private static func value(after name: String, in words: [Substring]) -> String? {
        words.firstIndex { $0 == name }.flatMap { $0 + 1 < words.count ? String(words[$0 + 1]) : nil }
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
            let words = line.split(separator: " ")
            guard words.count > 1 else { continue }
            if words[0] == ">" {
                host = String(words[1])
                var route = Route(device: value(after: "dev", in: words), gateway: value(after: "via", in: words))
                // `RTNETLINK answers: Permission denied` for a prohibit route.
                if route.device == nil { route.text = words.dropFirst(2).joined(separator: " ") }
                routes[host] = route
            } else if words[0] == "<",
                words.contains("dev") || ["prohibit", "blackhole", "unreachable", "throw"].contains(words[1])
            {
                routes[host]?.text = words.dropFirst().filter { !["linkdown", "\\"].contains($0) }.joined(
                    separator: " "
                )
            }
        }
        return routes
    }

    // MARK: - Open connections

    private struct Flight {
        var roundTrip: Double?
        var sent = 0
        var resent = 0
    }

    /// TCP statistics of the connections to nodes, by host.
    ///
    /// `ESTAB 0 0 10.0.0.1:40000 10.0.0.4:17000`, and below it, indented, `cubic rtt:0.1/0.05 retrans:0/3 …`.
    private func flights(_ hosts: [String], view: PeerView) -> [String: Flight] {
        var filter: [String] = []
        for host in hosts {
            filter += (filter.isEmpty ? [] : ["or"]) + ["dst", host.contains(":") ? "[\(host)]" : host]
        }
        var flights: [String: Flight] = [:]
        var host: String?
        for line in (files.output(of: "ss", arguments: ["-tin"] + filter) ?? "").split(separator: "\n") {
            let words = line.split(whereSeparator: \.isWhitespace)
            guard line.first?.isWhitespace == true else {
                host = nil
                guard words.count > 4, words[0] == "ESTAB" else { continue }
                let ends = [words[3], words[4]].compactMap { Endpoint(String($0)) }
                guard ends.count == 2, ends.contains(where: { view.ports.contains($0.port) }) else { continue }
                host = ends[1].host.hasPrefix("::ffff:") ? String(ends[1].host.dropFirst(7)) : ends[1].host
                continue
            }
            guard let host else { continue }
            let fields = Dictionary(
                words.compactMap { word -> (Substring, Substring)? in
                    let parts = word.split(separator: ":", maxSplits: 1)
                    return parts.count == 2 ? (parts[0], parts[1]) : nil
                }
            ) { first, _ in first }
            // A connection that gets no more replies indicates a blocked path, not a lossy one.
            if fields["backoff"].flatMap({ Int($0) }) ?? 0 > 1 { continue }
            var flight = flights[host] ?? Flight()
            if let time = fields["rtt"].flatMap({ Double($0.prefix { $0 != "/" }) }) {
                flight.roundTrip = min(flight.roundTrip ?? time, time)
            }
            flight.sent = flight.sent.plus((fields["data_segs_out"] ?? fields["segs_out"]).flatMap { Int($0) } ?? 0)
            flight.resent = flight.resent.plus(fields["retrans"]?.split(separator: "/").last.flatMap { Int($0) } ?? 0)
            flights[host] = flight
        }
        return flights
    }
}

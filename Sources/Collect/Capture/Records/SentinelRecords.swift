import ClusterModel
import Facts

/// Sentinel hello messages about monitored masters, published on each server every two seconds.
struct SentinelRecords {
    private static let limit = 4096

    private struct Key: Hashable {
        let sentinel: String
        let name: String
        let master: String
    }

    private struct Announcement {
        var seen = Occurrences()
        let first: Moment
        let firstEpoch: Int
        let firstConfigEpoch: Int
        var runID = ""
        var twin: String?
        var epoch = 0
        var configEpoch = 0
    }

    private struct HelloSource: Hashable {
        let runID: String
        let node: Int32
    }

    private var announcements: [Key: Announcement] = [:]
    /// The last source address of each ID, per server; a Sentinel with two addresses uses one of them for each server.
    private var lastAddresses: [HelloSource: String] = [:]
    /// How often Sentinels asked each other whether this master is down, and for their votes.
    private var queries: [String: (down: Int, votes: Int)] = [:]

    var isFull: Bool { max(announcements.count, queries.count) >= Self.limit }

    /// `SENTINEL IS-MASTER-DOWN-BY-ADDR ip port epoch runid`: with a run ID it asks for a vote.
    mutating func noteQuery(_ host: String, port: Int, isVote: Bool) {
        let master = Endpoint(host: host, port: port).description
        guard queries.count < Self.limit || queries[master] != nil else { return }
        queries[master, default: (0, 0)].down += 1
        if isVote { queries[master]?.votes += 1 }
    }

    /// `ip,port,runid,epoch,name,master ip,master port,config epoch`; returns whether it is a hello.
    mutating func note(_ hello: UnsafeRawBufferPointer, moment: Moment, at node: Int32) -> Bool {
        guard hello.count < 1024 else { return false }
        let parts = hello.split(separator: 0x2C, omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
        guard parts.count == 8, let port = Int(parts[1]), let epoch = Int(parts[3]), let masterPort = Int(parts[6]),
            let configEpoch = Int(parts[7])
        else { return false }
        let key = Key(
            sentinel: Endpoint(host: parts[0], port: port).description,
            name: parts[4],
            master: Endpoint(host: parts[5], port: masterPort).description
        )
        guard announcements.count < Self.limit || announcements[key] != nil else { return true }
        var word = announcements[key] ?? Announcement(first: moment, firstEpoch: epoch, firstConfigEpoch: configEpoch)
        word.seen.add(moment)
        word.runID = parts[2]
        let speaker = HelloSource(runID: word.runID, node: node)
        if let last = lastAddresses[speaker], last != key.sentinel { word.twin = last }
        if lastAddresses.count < Self.limit || lastAddresses[speaker] != nil { lastAddresses[speaker] = key.sentinel }
        word.epoch = epoch
        word.configEpoch = configEpoch
        announcements[key] = word
        return true
    }

    /// One event for each failover, at the first hello message that names a new master with a higher config epoch.
    func events(_ origin: CaptureOrigin) -> [(TrafficEventFact, Moment)] {
        var masters: [String: (address: String, configEpoch: Int)] = [:]
        var events: [(TrafficEventFact, Moment)] = []
        for (key, announcement) in announcements.sorted(by: { $0.value.seen.firstFrame < $1.value.seen.firstFrame }) {
            let previous = masters[key.name]
            if let previous, announcement.firstConfigEpoch <= previous.configEpoch { continue }
            masters[key.name] = (key.master, announcement.firstConfigEpoch)
            guard let previous, previous.address != key.master else { continue }
            let first = announcement.first
            let event = TrafficEventFact(
                at: CaptureTime.text(first.time),
                frame: first.frame,
                stream: Int(first.stream),
                file: origin.file(first.file),
                kind: "sentinel_promoted",
                node: key.master,
                subject: previous.address,
                epoch: announcement.firstConfigEpoch,
                seconds: origin.seconds(first.time)
            )
            events.append((event, first))
        }
        return events
    }

    func facts(_ origin: CaptureOrigin) -> [TrafficSentinelFact] {
        announcements.map { key, word in
            TrafficSentinelFact(
                sentinel: key.sentinel,
                runID: word.runID,
                twin: word.twin,
                name: key.name,
                master: key.master,
                epoch: word.epoch,
                firstEpoch: word.firstEpoch,
                configEpoch: word.configEpoch,
                downQueries: queries[key.master]?.down ?? 0,
                voteRequests: queries[key.master]?.votes ?? 0,
                count: word.seen.count,
                firstAt: word.seen.firstAt,
                lastAt: word.seen.lastAt,
                firstSeconds: origin.seconds(word.seen.firstTime),
                firstFrame: word.seen.firstFrame,
                lastFrame: word.seen.lastFrame,
                stream: word.seen.stream
            )
        }.sorted { ($0.firstFrame, $0.sentinel, $0.master) < ($1.firstFrame, $1.sentinel, $1.master) }
    }
}

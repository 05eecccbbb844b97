import ClusterModel
import Facts

/// The master and the priority of each replica, from the replies to INFO that Sentinels request every few seconds.
struct ReplicaRecords {
    /// A longer reply is not buffered.
    static let maxReplyBytes = 16384
    private static let limit = 4096

    private struct Report {
        let master: String
        let priority: Int
        var seen = Occurrences()
    }

    private var reports: [NodeKey: Report] = [:]

    var isFull: Bool { reports.count >= Self.limit }

    mutating func note(_ info: UnsafeRawBufferPointer, from node: NodeKey, at moment: Moment) {
        func value(of field: String) -> String? {
            guard let name = info.firstRange(of: "\n\(field):".utf8) else { return nil }
            return String(decoding: info[name.upperBound...].prefix { $0 != UInt8(ascii: "\r") }, as: UTF8.self)
        }
        guard let role = value(of: "role"), reports.count < Self.limit || reports[node] != nil else { return }
        guard role != "master", let host = value(of: "master_host"),
            let port = value(of: "master_port").flatMap({ Int($0) }),
            let priority = value(of: "slave_priority").flatMap({ Int($0) })
        else { return reports[node] = nil }
        let master = Endpoint(host: host, port: port).description
        if reports[node]?.master != master || reports[node]?.priority != priority {
            reports[node] = Report(master: master, priority: priority)
        }
        reports[node]?.seen.add(moment)
    }

    var facts: [TrafficReplicaFact] {
        reports.map { node, report in
            TrafficReplicaFact(
                node: node.text,
                master: report.master,
                priority: report.priority,
                count: report.seen.count,
                firstFrame: report.seen.firstFrame
            )
        }.sorted { $0.firstFrame < $1.firstFrame }
    }
}

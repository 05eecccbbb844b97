import Lab

enum NetworkFaults {
    /// Firewalls are simulated by proxies on announced bus ports: no root is needed, and nothing but the lab is touched
    /// (4.0 on).
    static let all: [LabFault] = [
        LabFault(
            "bus-blocked-one-way",
            rule: "network/bus-port-blocked",
            summary: "a firewall drops inbound traffic to a replica's bus port; outbound traffic gets through",
            at: .lastReplica,
            settles: 12,
            steps: [.proxy(.lastReplica, treatment: .drop)]
        ),
        LabFault(
            "bus-blocked-both-ways",
            rule: "network/bus-port-blocked",
            summary: "a firewall drops a replica's bus traffic in both directions",
            at: .lastReplica,
            settles: 20,
            steps: [
                .proxy(.lastReplica, treatment: .drop), .proxy(.masters, treatment: .swallow, from: [.lastReplica]),
                .proxy(.replica, treatment: .swallow, from: [.lastReplica]),
                .proxy(.otherReplica, treatment: .swallow, from: [.lastReplica]),
            ]
        ),
        LabFault(
            "bus-port-refused",
            rule: "network/announce-bus-port-wrong",
            summary: "a replica announces the port of a proxy, which closes each connection at once",
            at: .lastReplica,
            settles: 10,
            steps: [.proxy(.lastReplica, treatment: .refuse)]
        ),
        LabFault(
            "bus-answers-lost",
            rule: "network/announce-bus-port-wrong",
            summary: "a replica announces the port of a proxy, which forwards pings but drops the replies",
            at: .lastReplica,
            settles: 12,
            steps: [.proxy(.lastReplica, treatment: .mute)]
        ),
        LabFault(
            "partition",
            rule: "network/partition",
            summary: "one shard is partitioned from the rest: both sides run but can't reach each other",
            at: nil,
            settles: 28,
            steps: [
                .proxy(.last, treatment: .swallow, from: [.master, .replica, .other, .otherReplica]),
                .proxy(.lastReplica, treatment: .swallow, from: [.master, .replica, .other, .otherReplica]),
                .proxy(.master, treatment: .swallow, from: [.last, .lastReplica]),
                .proxy(.replica, treatment: .swallow, from: [.last, .lastReplica]),
                .proxy(.other, treatment: .swallow, from: [.last, .lastReplica]),
                .proxy(.otherReplica, treatment: .swallow, from: [.last, .lastReplica]),
            ]
        ),
        LabFault(
            "peer-link-broken",
            rule: "network/peer-link-broken",
            summary: "two nodes can't reach each other, but all others reach both",
            at: .otherReplica,
            settles: 20,
            steps: [
                .proxy(.otherReplica, treatment: .swallow, from: [.lastReplica]),
                .proxy(.lastReplica, treatment: .swallow, from: [.otherReplica]),
            ]
        ),
        LabFault(
            "link-flapping",
            rule: "topology/node-comes-and-goes",
            summary: "the links to a replica's bus port break every two seconds",
            at: .lastReplica,
            settles: 15,
            steps: [.proxy(.lastReplica, treatment: .flap, seconds: 2)]
        ),
        LabFault(
            "bus-pubsub-flood",
            rule: "network/bus-pubsub-flood",
            summary: "PUBLISH messages flood the cluster bus",
            at: .master,
            settles: 1,
            steps: [
                .sendRepeatedly(.master, count: 40_000, "PUBLISH", "news", "message"),
                .load(.master, every: 0.02, rounds: 20, ["PUBLISH", "news", "message"]),
            ]
        ),
        LabFault(
            "bus-link-buffer-overflow",
            rule: "network/bus-pubsub-flood",
            summary: "a node reads the bus so slowly that a peer drops the link (7.0+)",
            at: .master,
            settles: 3,
            steps: [
                .set(.master, name: "cluster-link-sendbuf-limit", to: "200000"),
                .freezeDuring(
                    .otherReplica,
                    steps: [.sendRepeatedly(.master, count: 3_000, "PUBLISH", "news", "{x10000}"), .wait(1)]
                ),
            ]
        ),
    ]
}

enum NetworkFaults {
    /// Firewalls are simulated by proxies on announced bus ports: no root is needed, and nothing but the lab is touched
    /// (4.0 on).
    static let all: [LabFault] = [
        LabFault(
            "bus-blocked-one-way",
            "network/bus-port-blocked",
            "a firewall drops inbound traffic to a replica's bus port; outbound traffic gets through",
            at: .lastReplica,
            settles: 12,
            [.proxy(.lastReplica, .drop)]
        ),
        LabFault(
            "bus-blocked-both-ways",
            "network/bus-port-blocked",
            "a firewall drops a replica's bus traffic in both directions",
            at: .lastReplica,
            settles: 20,
            [
                .proxy(.lastReplica, .drop), .proxy(.masters, .swallow, from: [.lastReplica]),
                .proxy(.replica, .swallow, from: [.lastReplica]), .proxy(.otherReplica, .swallow, from: [.lastReplica]),
            ]
        ),
        LabFault(
            "bus-port-refused",
            "network/bus-port-blocked",
            "a firewall rejects connections to a replica's bus port",
            at: .lastReplica,
            settles: 10,
            [.proxy(.lastReplica, .refuse)]
        ),
        LabFault(
            "bus-answers-lost",
            "network/announce-bus-port-wrong",
            "a replica announces the port of a proxy, which passes on pings and loses the answers",
            at: .lastReplica,
            settles: 12,
            [.proxy(.lastReplica, .mute)]
        ),
        LabFault(
            "partition",
            "network/partition",
            "one shard is cut off from the rest: both sides run but can't reach each other",
            at: nil,
            settles: 28,
            [
                .proxy(.last, .swallow, from: [.master, .replica, .other, .otherReplica]),
                .proxy(.lastReplica, .swallow, from: [.master, .replica, .other, .otherReplica]),
                .proxy(.master, .swallow, from: [.last, .lastReplica]),
                .proxy(.replica, .swallow, from: [.last, .lastReplica]),
                .proxy(.other, .swallow, from: [.last, .lastReplica]),
                .proxy(.otherReplica, .swallow, from: [.last, .lastReplica]),
            ]
        ),
        LabFault(
            "peer-link-broken",
            "network/peer-link-broken",
            "two nodes can't reach each other, but all others reach both",
            at: .otherReplica,
            settles: 20,
            [
                .proxy(.otherReplica, .swallow, from: [.lastReplica]),
                .proxy(.lastReplica, .swallow, from: [.otherReplica]),
            ]
        ),
        LabFault(
            "link-flapping",
            "network/link-flapping",
            "the links to a replica's bus port break every two seconds",
            at: .lastReplica,
            // An hour of wall-clock time, which may run slower than the clock used for waiting.
            settles: 3_720,
            [.proxy(.lastReplica, .flap, seconds: 2)]
        ),
        LabFault(
            "hostname-missing",
            "network/hostname-missing-or-stale",
            "all nodes but one announce a host name (7.0 on)",
            at: .master,
            settles: 3,
            [.set(.rest, "cluster-announce-hostname", "node-{port}.lab.example")]
        ),
        LabFault(
            "bus-pubsub-flood",
            "network/bus-pubsub-flood",
            "PUBLISH messages flood the cluster bus",
            at: .master,
            settles: 1,
            [.many(.master, 40_000, "PUBLISH", "news", "message")]
        ),
        LabFault(
            "bus-link-buffer-overflow",
            "network/bus-link-buffer-overflow",
            "a node reads the bus so slowly that another drops its link (7.0 on)",
            at: .master,
            settles: 3,
            [
                .set(.master, "cluster-link-sendbuf-limit", "200000"),
                .freezeDuring(.otherReplica, [.many(.master, 3_000, "PUBLISH", "news", "{x10000}"), .wait(1)]),
            ]
        ),
    ]
}

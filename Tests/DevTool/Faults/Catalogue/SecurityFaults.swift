import Lab

enum SecurityFaults {
    static let all: [LabFault] = [
        LabFault(
            "acl-users-drift",
            rule: "auth/acl-users-drift",
            summary: "a user exists on one master only (6.0+)",
            at: .other,
            steps: [
                .send(
                    .other,
                    "ACL",
                    "SETUSER",
                    "app",
                    "on",
                    ">tutorial",
                    "~*",
                    "+@read",
                    undo: ["ACL", "DELUSER", "app"]
                )
            ]
        ),
        LabFault(
            "acl-not-persisted",
            rule: "auth/acl-not-persisted",
            summary: "a user was created on all nodes but not saved: a restart removes it (6.0+)",
            at: .all,
            steps: [
                .send(
                    .all,
                    "ACL",
                    "SETUSER",
                    "app",
                    "on",
                    ">tutorial",
                    "~*",
                    "+@read",
                    undo: ["ACL", "DELUSER", "app"]
                )
            ]
        ),
        LabFault(
            "password-not-persisted",
            rule: "auth/password-not-persisted",
            summary: "a password was set on all nodes at runtime but not saved: a restart removes it",
            at: .all,
            steps: [.set(.all, name: "masterauth", to: "tutorial"), .set(.all, name: "requirepass", to: "tutorial")]
        ),
        LabFault(
            "auth-failure-burst",
            rule: "auth/logins-refused",
            summary: "a client with an old password keeps trying to authenticate (6.0+)",
            at: .master,
            settles: 2,
            steps: [.load(.master, every: 0.05, reconnects: true, ["AUTH", "app", "of-last-year"])]
        ),
        LabFault(
            "dangerous-commands-open",
            rule: "auth/dangerous-commands-open",
            summary: "a master allows DEBUG for all clients (7.0+)",
            at: .other,
            settles: 2,
            steps: .restart(.other, .appendConfig(.other, "enable-debug-command yes"))
        ),
        LabFault(
            "renamed-commands",
            rule: "auth/renamed-commands",
            summary: "a master was started with CONFIG renamed",
            at: .other,
            settles: 2,
            steps: .restart(.other, .appendConfig(.other, "rename-command CONFIG \"\""))
        ),
        LabFault(
            "tool-user-lacks-rights",
            rule: "auth/tool-user-lacks-rights",
            summary: "the user that all clients use may not read settings (6.0+)",
            at: nil,
            steps: [
                .send(.all, "ACL", "SETUSER", "default", "-config", undo: ["ACL", "SETUSER", "default", "+config"])
            ]
        ),
    ]

    static let settings: [LabFault] = [
        LabFault(
            "node-timeout-drift",
            rule: "config/critical-config-drift",
            summary: "one master's cluster-node-timeout is three times that of the other nodes",
            at: .other,
            steps: [.set(.other, name: "cluster-node-timeout", to: "15000")]
        ),
        LabFault(
            "node-timeout-too-low",
            rule: "config/node-timeout-too-low",
            summary: "cluster-node-timeout is barely longer than the observed stalls",
            at: .other,
            settles: 2,
            steps: [
                .set(.all, name: "cluster-node-timeout", to: "1500"),
                .send(.other, "EVAL", HeavyWork.script(milliseconds: 1_000), "0"),
            ]
        ),
        LabFault(
            "node-timeout-too-high",
            rule: "config/node-timeout-too-high",
            summary: "cluster-node-timeout is so high that detecting a failed node takes 90 seconds",
            at: .all,
            steps: [.set(.all, name: "cluster-node-timeout", to: "90000")]
        ),
        LabFault(
            "critical-config-drift",
            rule: "config/critical-config-drift",
            summary: "one master evicts keys when memory is full, the others refuse writes",
            at: .other,
            steps: [.set(.other, name: "maxmemory-policy", to: "allkeys-lru")]
        ),
        LabFault(
            "coverage-drift",
            rule: "config/critical-config-drift",
            summary: "one node keeps serving when slots are missing, the others do not",
            at: .other,
            steps: [.set(.other, name: "cluster-require-full-coverage", to: "no")]
        ),
        LabFault(
            "running-differs-from-file",
            rule: "config/running-differs-from-file",
            summary: "a limit was changed at runtime but not in the config file: a restart reverts it",
            at: .all,
            steps: [.set(.all, name: "maxmemory", to: "100mb")]
        ),
        LabFault(
            "no-config-file",
            rule: "config/no-config-file",
            summary: "a replica was started without a config file: CONFIG REWRITE fails",
            at: .replica,
            settles: 3,
            steps: [
                .stop(.replica),
                .start(
                    .replica,
                    prelude: """
                        exec nice "$2" --port {replica.port} --cluster-enabled yes --cluster-node-timeout 5000 \
                        --appendonly yes --daemonize yes --bind {replica.host} --pidfile redis.pid --logfile redis.log \
                        --repl-diskless-sync-delay 0 --cluster-announce-ip {replica.host} --protected-mode no
                        """
                ),
            ]
        ),
    ]
}

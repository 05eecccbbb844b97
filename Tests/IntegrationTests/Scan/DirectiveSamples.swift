import RESP
import TestSupport

@testable import ClusterModel

/// Lines that give each directive of the catalogue other values: valid and extreme ones, invalid ones, and missing paths.
enum DirectiveSamples {
    /// Each setting once, under its canonical name.
    static let names = KnownDirectives.names.filter { ConfigName.canonical($0) == $0 }.sorted()

    /// - Parameter running: the value that the server reports; nil if it lacks the setting, which one value shows.
    static func lines(for name: String, running: String?) -> [String] {
        let values = special[name] ?? values(of: SettingTable.kinds[name], running: running)
        let others = values.filter { $0 != running }
        return others.prefix(running == nil && special[name] == nil ? 1 : .max).map { "\(name) \($0)" }
    }

    private static func values(of kind: SettingTable.Kind?, running: String?) -> [String] {
        switch kind {
        case .yesNo: return ["yes", "no", "maybe"]
        case .choice(let choices), .flags(let choices): return choices + ["maybe"]
        case .number(let range):
            let next = running.flatMap { Int($0) }.map { $0.plus(1) } ?? 2
            return Set([next, max(range.lowerBound, -1), range.upperBound]).sorted(by: >).map(String.init) + ["02"]
        case .bytes, .bytesOrPercent: return ["100mb", "1", "9000gb", "2gigs"]
        case .octal: return ["770", "000", "9"]
        case .letters: return ["Ex", "AKEn", "Ko", "Kp", "Q"]
        case .text, .fileName, .hostname, nil: return ["other", "/missing/other"]
        }
    }

    private static let special = [
        "bind": ["127.0.0.1 127.0.0.2", "127.0.0.1 ::1", "127.0.0.1 192.0.2.1", "127.0.0.1 127.0.0.1", "127.0.0.2"],
        "client-output-buffer-limit": ["pubsub 64mb 16mb 90", "replica 1 1 0", "normal 1 1 0", "master 0 0 0"],
        "dir": ["/missing", "/"],
        "include": ["/missing/other.conf", "/dev/null", "/missing/*.conf"],
        "latency-tracking-info-percentiles": ["50 95", "101"],
        "loadmodule": ["/missing/module.so", "/bin/sh"],
        "locale-collate": ["C", "C.UTF-8", "xx_YY.UTF-8"],
        "oom-score-adj-values": ["0 100 900", "0 100"],
        "preload-file": ["rdb:/missing/dump.rdb"],
        "rename-command": ["FLUSHALL \"\"", "PSYNC \"\"", "HGETDEL x", "CLUSTERSCAN x", "NOSUCH x"],
        "replicaof": ["127.0.0.1 1", "no one", "127.0.0.1"],
        "role": ["reader ~* +get", "reader +@json"],
        "save": ["60 1", "\"\"", "60"],
        "sentinel": ["monitor main 127.0.0.1 1 1"],
        "user": [
            "app on >secret ~app:* &* +@read -keys", "app on +@json", "app on +json.get", "app on +hexpire",
            "app on +gte",
            "app on (~a +get)", "app on %R~a", "app on -config|set", "app on <secret", "app on db=1",
            "app on role=none",
            "app on +stralgo", "app on +@array", "default off",
        ],
    ]
}

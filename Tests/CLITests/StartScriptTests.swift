import CommandSupport
import Foundation
import TestSupport
import Testing

/// A start script is read exactly, or its servers are listed as not examined, and only their files' lines are checked.
@Suite struct StartScriptTests {
    /// Each script starts a server with a/node.conf on port 7001.
    private static let exactScripts = [
        "exec redis-server a/node.conf --port 7001\nredis-server --port 7002",
        "cd a || exit 1\nnohup redis-server node.conf \\\n --port 7001 >log 2>&1 &",
        "cd /\ncd \"$(dirname \"$0\")/a\" && redis-server node.conf --port '7001' # --port 7002",
        "DIR=\"$(cd \"$(dirname \"${BASH_SOURCE[0]}\")\" && pwd)\"\nredis-server \"$DIR/a/node.conf\" --port 7001",
        "n=1; options=\"--port 700${n}\"; (n=2; cd /); redis-server a/node.conf $options",
        "for d in a; do for p in {7001..7001}; do redis-server $d/node.conf --port $p & done; done",
        "log() { echo \"$1\"; }\nif [ -d x ]; then log x; fi\nredis-server a/node.conf --port 7001",
        "cat <<END\nredis-server --port 7002\nEND\ncp a/node.conf b.conf; redis-server b.conf --port 7001",
        "until ping db; do sleep 1; done\nexport P=7001; sh -c 'redis-server a/node.conf --port $P'",
    ]

    /// Line 2 of each script starts the server or writes its config file.
    private static let inexactScripts: [(script: String, cause: String)] = [
        ("if [ -f x ]; then\nredis-server node.conf --port 7001; fi", "a condition"),
        ("pgrep x ||\nredis-server node.conf --port 7001", "a condition"),
        ("[ -f x ] && exit\nredis-server node.conf --port 7001", "a condition"),
        ("case $1 in stop) ;;\nup|start) redis-server node.conf --port 7001 ;; esac", "a condition"),
        ("for p in 1 2; do\nredis-server node.conf --port 700$p; break; done", "a condition"),
        ("up() { shift 2\nredis-server node.conf \"$@\"; }; up a b --port 7001", "a function"),
        ("for p in $(seq 7001 7003); do\nredis-server node.conf --port $p; done", "a loop"),
        ("for ((p = 7001; p < 7004; p++)); do\nredis-server node.conf --port $p; done", "a loop"),
        ("p=x; f() { p=7001; }; f\nredis-server node.conf --port $p", "a value"),
        ("p=x; if [ -f x ]; then p=7001; fi\nredis-server node.conf --port $p", "a value"),
        ("p=7000; ((p++))\nredis-server node.conf --port $p", "a value"),
        ("options=(--port 7001)\nredis-server node.conf \"${options[@]}\"", "a value"),
        ("\nid=$(docker run -d -v $PWD:/data redis node.conf)", "a value"),
        ("cd $1\nredis-server ../node.conf --port 7001", "a working directory"),
        ("\necho 7001 | xargs redis-server node.conf --port", "a command"),
        ("server=$(which redis-server)\n$server node.conf", "a command"),
        ("\nssh db <<END\nredis-server node.conf\nEND", "a command"),
        (". /etc/default/store\nredis-server node.conf --port 7001", "a command"),
        ("\nsed s/later/no/ node.conf > new.conf; redis-server new.conf", "a config file"),
        ("for f in *.conf; do\nsed -i s/later/no/ $f; done; redis-server node.conf", "a config file"),
    ]

    @Test("plain commands are followed", arguments: Sweep.of(exactScripts))
    func exact(_ script: String) async throws {
        let scan = try await ProjectFiles(texts: ["up.sh": script, "a/node.conf": "appendonly later\n"]).savedScan()
        #expect(scan.servers == ["127.0.0.1:7001"])
        #expect(scan.skipped == [:])
        #expect(scan.report.serious == ["config/refused-by-server"])
    }

    @Test("any other start is listed with its line and reason", arguments: Sweep.of(inexactScripts))
    func inexact(_ script: String, cause: String) async throws {
        let files = ProjectFiles(texts: ["up.sh": script, "node.conf": "port 7000\nappendonly later\n"])
        let scan = try await files.savedScan()
        let reason = try #require(scan.skipped["up.sh"])
        #expect(reason.hasPrefix("not examined"))
        #expect(reason.contains("depends on \(cause)"))
        #expect(reason.hasSuffix("(up.sh:2)"))
        #expect(scan.servers == [])
        // The invalid line counts only where the server certainly reads it.
        let readsFile = ["a condition", "a function", "a loop"].contains(cause)
        let rules = Set(scan.report.findings.map(\.rule))
        if readsFile { #expect(rules == ["config/refused-by-server"]) }
        if cause == "a config file" { #expect(scan.report.verdict == "incomplete") }
        #expect(rules.isSubset(of: ["config/refused-by-server"]))
    }

    @Test("a config file that has all settings of its server is examined without the script")
    func finalConfigFile() async throws {
        let scan = try await ProjectFiles(texts: [
            "up.sh": "for d in */; do (cd $d; redis-server redis.conf &); done",
            "7001/redis.conf": "port 7001\n", "7002/redis.conf": "port 7002\n",
        ]).savedScan()
        #expect(scan.servers == ["127.0.0.1:7001", "127.0.0.1:7002"])
        #expect(scan.skipped.keys.sorted() == ["up.sh"])
    }

    @Test(
        "a config file is not examined if a script may write the file or one of its includes",
        arguments: ["echo masterauth secret > auth.inc", "python3 add-password.py"]
    )
    func writtenConfigFile(command: String) async throws {
        var files = ProjectFiles(texts: [
            "up.sh": "redis-server master.conf\nredis-server replica.conf",
            "master.conf": "port 7001\nrequirepass secret\n",
            "replica.conf": "port 7002\ndbfilename replica.rdb\nreplicaof 127.0.0.1 7001\ninclude auth.inc\n",
            "auth.inc": "",
        ])
        #expect(try await files.scan().serious.contains("replication/masterauth-missing"))
        files["up.sh"]?.insert(contentsOf: "\(command)\n".utf8, at: 0)
        let report = try await files.scan()
        #expect(report.serious == [])
        #expect(report.verdict == "incomplete")
    }

    @Test("servers that are not examined are not reported as missing", arguments: [["main"], ["copy"], ["s1", "s2"]])
    func peers(hidden: [String]) async throws {
        var files = ServerGroupTests.healthy
        files["main/a.conf"]? += "min-replicas-to-write 1\n"
        for name in hidden {
            files["compose.yaml"]?.replace("\(name): {", with: "\(name): {entrypoint: [sh, up.sh], ")
            files["\(name)/up.sh"] = "if [ -f a.conf ]; then exec \"$@\"; fi"
        }
        let scan = try await ProjectFiles(texts: files).savedScan()
        #expect(scan.servers.count == 5 - hidden.count)
        #expect(scan.report.findings.map(\.message) == [])
    }

    @Test("a cluster node that is started under a condition is not reported as left out")
    func conditionalMember() async throws {
        var files = try ProjectFiles.fixture("start-script-leaves-out-a-slot-owner")
        #expect(try await files.scan().findings(of: "config/member-not-started").count == 1)
        files["up.sh"]? += Data("pgrep x || redis-server /opt/grid/7304/redis.conf\n".utf8)
        #expect(try await files.scan().findings(of: "config/member-not-started").isEmpty)
    }
}

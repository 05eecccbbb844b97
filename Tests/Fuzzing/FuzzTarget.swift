import Glibc

/// One reader of untrusted input under libFuzzer.
///
/// What it returns must make sense, too: a wrong answer stops the fuzzer just as a crash does.
struct FuzzTarget: Sendable {
    let name: String
    /// What is done once, before the first bytes.
    var prepare: @Sendable () -> Void = {}
    let run: @Sendable ([UInt8]) -> Void

    /// The unit tests also call the `…FuzzEntry` types, so `Shared` has symbolic links to their files.
    static let all = [
        FuzzTarget(name: "cluster-nodes", run: ParserTargets.clusterNodes),
        FuzzTarget(name: "nodes-conf", run: ParserTargets.nodesConf),
        FuzzTarget(name: "info", run: ParserTargets.info),
        FuzzTarget(name: "redis-conf", run: ParserTargets.redisConf),
        FuzzTarget(name: "acl", run: ParserTargets.acl),
        FuzzTarget(name: "client-list", run: ParserTargets.clientList),
        FuzzTarget(name: "log", run: ParserTargets.log),
        FuzzTarget(name: "paste", run: ParserTargets.paste),
        FuzzTarget(name: "resp", run: ParserTargets.resp),
        FuzzTarget(name: "bus") { BusFuzzEntry.run($0) },
        FuzzTarget(name: "replication") { ReplicationFuzzEntry.run($0) },
        FuzzTarget(name: "rdb") { RDBFuzzEntry.run($0) },
        FuzzTarget(name: "capture") { CaptureFuzzEntry.file($0) },
        FuzzTarget(name: "segments") { CaptureFuzzEntry.segments($0) },
        FuzzTarget(name: "headers") { CaptureFuzzEntry.headers($0) },
        FuzzTarget(name: "rules", run: RuleTargets.rules),
        FuzzTarget(name: "settings", run: RuleTargets.settings),
        FuzzTarget(name: "snapshot", run: SnapshotTargets.bytes),
        FuzzTarget(name: "facts", prepare: SnapshotTargets.prepare, run: SnapshotTargets.values),
        FuzzTarget(name: "journal", run: JournalTargets.journal),
        FuzzTarget(name: "plan", run: JournalTargets.plan),
        FuzzTarget(name: "deployment", run: DeploymentTargets.files),
    ]
}

private let chosen: FuzzTarget = {
    guard let name = getenv("FUZZ_TARGET").map({ String(cString: $0) }) else {
        // `scripts/fuzz` reads this list.
        for target in FuzzTarget.all { print(target.name) }
        exit(0)
    }
    guard let target = FuzzTarget.all.first(where: { $0.name == name }) else {
        print("FUZZ_TARGET must be one of: \(FuzzTarget.all.map(\.name).joined(separator: " "))")
        exit(64)
    }
    return target
}()

/// What libFuzzer calls first.
@_cdecl("LLVMFuzzerInitialize")
public func prepare(_ count: UnsafeRawPointer, _ argv: UnsafeRawPointer) -> CInt {
    chosen.prepare()
    return 0
}

/// What libFuzzer calls with each input.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzzOne(_ start: UnsafePointer<UInt8>, _ count: Int) -> CInt {
    chosen.run(Array(UnsafeBufferPointer(start: start, count: count)))
    return 0
}

// swift-tools-version: 6.2
import PackageDescription

let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("InternalImportsByDefault"),
]

/// Modules that work byte by byte.
///
/// Debug builds optimize them too, or they would slow down most tests.
let parsers: Set = ["ClusterModel", "RESP", "ClusterBus", "Keyspace", "Replication"]

/// Modules that leave most of their work to servers, other tools, SQLite or the modules that they use.
///
/// Release builds don't optimize them, which makes them five times faster to compile.
let unoptimized: Set = [
    "HostAccess", "RuleCompiler", "Symptoms", "RepairPlanning", "History", "HTTP", "Watch", "MCP", "Lab",
    "Commands",
]

/// Set by `scripts/fuzz`, to instrument this package's modules but not its dependencies and build tools.
let isFuzzing = Context.environment["RCDOCTOR_FUZZ"] != nil
let sanitizers = ["-sanitize=fuzzer,address"]

func compilerOptions(module: String) -> [SwiftSetting] {
    let needsSpeed = parsers.contains(module) || module == "Capture"
    var options: [SwiftSetting] = []
    // `scripts/swift` passes -Osize for all modules, which only a frontend option can override.
    if needsSpeed { options.append(.unsafeFlags(["-Xfrontend", "-O"], .when(configuration: .release))) }
    if unoptimized.contains(module) {
        options.append(.unsafeFlags(["-Xfrontend", "-Onone"], .when(configuration: .release)))
    }
    if isFuzzing ? needsSpeed : parsers.contains(module) {
        options.append(.unsafeFlags(["-Osize", "-assert-config", "Debug"], .when(configuration: .debug)))
    }
    if isFuzzing { options.append(.unsafeFlags(sanitizers)) }
    return options
}

func name(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

/// A module below `Sources`.
///
/// - Parameter uses: the direct dependencies; the module may also import their dependencies.
func module(_ path: String, uses: [Target.Dependency] = [], plugins: [Target.PluginUsage] = []) -> Target {
    .target(
        name: name(of: path),
        dependencies: uses,
        path: "Sources/\(path)",
        swiftSettings: settings + compilerOptions(module: name(of: path)),
        plugins: plugins
    )
}

func executable(_ path: String, uses: [Target.Dependency] = []) -> Target {
    .executableTarget(name: name(of: path), dependencies: uses, path: path, swiftSettings: settings)
}

func tests(_ layer: String, uses: [Target.Dependency]) -> Target {
    .testTarget(name: "\(layer)Tests", dependencies: uses, swiftSettings: settings)
}

func testSupport(_ name: String, uses: [Target.Dependency]) -> Target {
    .target(name: name, dependencies: uses, path: "Tests/Support/\(name)", swiftSettings: settings)
}

let nioCore: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioTLS: Target.Dependency = .product(name: "NIOTLS", package: "swift-nio")
let nioHTTP: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let nioSSL: Target.Dependency = .product(name: "NIOSSL", package: "swift-nio-ssl")
let grdb: Target.Dependency = .product(name: "GRDB", package: "GRDB.swift")
let sqlite: Target.Dependency = .product(name: "GRDBSQLite", package: "GRDB.swift")
let yams: Target.Dependency = .product(name: "Yams", package: "Yams")
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let arguments: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")

/// Each module depends only on those above it; docs/architecture.md describes them.
let modules: [Target] = [
    .target(
        name: "CBuild",
        path: "Sources/Core/CBuild",
        cSettings: [.define("RCDOCTOR_COMMIT", to: "\"\(Context.environment["RCDOCTOR_COMMIT"] ?? "")\"")]
    ),
    .systemLibrary(name: "CCrypto", path: "Sources/Core/CCrypto", providers: [.apt(["libssl-dev"])]),
    .systemLibrary(name: "CSQLite", path: "Sources/Core/CSQLite", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(name: "CPcap", path: "Sources/Collect/CPcap", providers: [.apt(["libpcap-dev"])]),

    module("Core/ClusterModel", uses: ["CCrypto"]),
    module("Core/Platform", uses: ["ClusterModel"]),
    module("Core/Localization", plugins: ["EmbedFiles"]),
    module("Core/Facts", uses: ["ClusterModel", grdb, sqlite], plugins: ["GenerateFacts"]),

    module("Protocols/RESP"),
    module("Protocols/ClusterBus", uses: ["ClusterModel"]),
    module("Protocols/Keyspace", uses: ["ClusterModel", "RESP"]),
    module("Protocols/Replication", uses: ["Keyspace"]),
    module("Protocols/ServerConnection", uses: ["ClusterModel", "RESP", nioCore, nioPosix, nioTLS, nioSSL, logging]),

    module("Collect/HostAccess", uses: ["Platform", "Facts", "ServerConnection"]),
    module("Collect/Nodes", uses: ["Keyspace", "HostAccess"]),
    module("Collect/Deployments", uses: ["Platform", "Keyspace", yams]),
    module("Collect/PastedText", uses: ["ClusterModel", "RESP"]),
    module("Collect/ConfigFiles", uses: ["Nodes", "Deployments", "PastedText"]),
    module("Collect/Hosts", uses: ["ConfigFiles"]),
    module("Collect/Capture", uses: ["CPcap", "Platform", "Facts", "ClusterBus", "Replication"]),

    module("Diagnose/Derivations", uses: ["Facts"]),
    module("Diagnose/RuleFormat", uses: ["Localization", yams]),
    module("Diagnose/StockRules", uses: ["RuleFormat", .target(name: "RuleEmbedder")], plugins: ["EmbedRules"]),
    module("Diagnose/Rules", uses: ["Platform", "Facts", "RuleFormat"]),
    module("Diagnose/RuleCompiler", uses: ["Rules"]),
    module("Diagnose/Diagnosis", uses: ["Rules"]),
    module("Diagnose/Symptoms", uses: ["Diagnosis"]),
    module("Diagnose/Examination", uses: ["CSQLite", "Hosts", "Capture", "Derivations", "Diagnosis"]),
    module("Diagnose/RuleLoading", uses: ["StockRules", "RuleCompiler", "Examination"]),

    module("Repair/RepairPlanning", uses: ["Examination"]),
    module("Repair/RepairExecution", uses: ["RepairPlanning"]),

    module("Present/Reports", uses: ["Symptoms", "Nodes"], plugins: ["EmbedFiles"]),
    module("Present/History", uses: ["Platform", "Facts", "RuleFormat"]),
    module("Present/HTTP", uses: ["Platform", "ServerConnection", nioHTTP]),
    module("Present/Watch", uses: ["Examination", "Reports", "History", "HTTP"], plugins: ["EmbedFiles"]),
    module("Present/MCP", uses: ["Reports"]),

    module("Lab", uses: ["Platform", "ServerConnection"]),

    module(
        "CLI/Commands",
        uses: ["CBuild", "CSQLite", "RuleLoading", "RepairExecution", "Watch", "MCP", "Lab", arguments]
    ),
    executable("Sources/CLI/rcdoctor", uses: ["Commands"]),
]

let plugins: [Target] = [
    executable("Plugins/RuleEmbedder", uses: ["RuleFormat"]),
    // SwiftPM notices added and removed files only below a target, so this one has a symbolic link to `rules`.
    .plugin(name: "EmbedRules", capability: .buildTool(), dependencies: ["FileEmbedder"], exclude: ["rules"]),
    executable("Plugins/FileEmbedder"),
    .plugin(name: "EmbedFiles", capability: .buildTool(), dependencies: ["FileEmbedder"]),
    executable("Plugins/FactGenerator"),
    .plugin(name: "GenerateFacts", capability: .buildTool(), dependencies: ["FactGenerator"]),
]

let testTargets: [Target] = [
    .target(name: "CTestSetup", path: "Tests/Support/CTestSetup", publicHeadersPath: "."),
    testSupport("TestSupport", uses: ["Platform", "RESP", nioCore, nioPosix]),
    testSupport("SampleCluster", uses: ["Nodes", "RuleFormat"]),
    testSupport("CommandSupport", uses: ["Commands", "TestSupport"]),

    tests("Core", uses: ["Localization", "Hosts", "TestSupport"]),
    tests("Protocols", uses: ["ClusterBus", "Replication", "TestSupport"]),
    tests("Collect", uses: ["Capture", "Hosts", "PastedText", "TestSupport", "SampleCluster"]),
    tests(
        "Diagnose",
        uses: ["StockRules", "RuleCompiler", "RepairPlanning", "Reports", "TestSupport", "SampleCluster"]
    ),
    tests("Repair", uses: ["RepairExecution", "StockRules", "TestSupport", "SampleCluster"]),
    tests("Present", uses: ["Watch", "TestSupport", "SampleCluster"]),
    tests("CLI", uses: ["CommandSupport"]),
    tests("Plugins", uses: ["ClusterModel", "FactGenerator"]),
    tests("Integration", uses: ["CTestSetup", "CommandSupport", "SampleCluster"]),
]

let fuzzed: [Target.Dependency] = ["RepairExecution", "RuleCompiler", "Reports"]

/// Without libFuzzer, the fuzz targets are compiled with the tests.
let fuzzTargets: [Target] =
    isFuzzing
    ? [
        .target(
            name: "Fuzzing",
            dependencies: fuzzed,
            path: "Tests/Fuzzing",
            swiftSettings: settings + compilerOptions(module: "Fuzzing")
        ),
        .executableTarget(
            name: "Fuzzer",
            dependencies: ["Fuzzing"],
            path: "Tests/Support/Fuzzer",
            linkerSettings: [.unsafeFlags(sanitizers)]
        ),
    ] : [.testTarget(name: "Fuzzing", dependencies: fuzzed, swiftSettings: settings)]

let benchmarks: [Target] = [
    executable("Benchmarks/CaptureBench", uses: ["Capture", arguments]),
    executable("Benchmarks/FaultBench", uses: ["Lab", "TestSupport", arguments]),
    executable("Benchmarks/RuleTimes", uses: ["StockRules", "RuleCompiler", arguments]),
    executable("Benchmarks/Simulator", uses: ["History", "TestSupport", arguments]),
]

/// SwiftPM compiles a module again only if a direct dependency has changed, so the indirect ones are made direct.
func withIndirectDependencies(_ targets: [Target]) -> [Target] {
    var used: [String: Set<String>] = [:]
    for target in targets where target.type != .plugin {
        let direct = target.dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
        let all = direct.reduce(Set(direct)) { $0.union(used[$1] ?? []) }
        used[target.name] = all
        target.dependencies += all.subtracting(direct).sorted().map { .byName(name: $0) }
    }
    return targets
}

let package = Package(
    name: "rcdoctor",
    products: [.executable(name: "rcdoctor", targets: ["rcdoctor"])],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl", exact: "2.37.6"),
        .package(url: "https://github.com/groue/GRDB.swift", exact: "7.10.0"),
        .package(url: "https://github.com/jpsim/Yams", exact: "6.2.2"),
    ],
    targets: withIndirectDependencies(modules + plugins + testTargets + fuzzTargets + benchmarks)
)

// swift-tools-version: 6.2
import PackageDescription

/// SwiftPM builds all test targets together, so those that `make test` does not run are declared only on request.
///
/// `all` adds the integration tests and the development tools. `fuzz` adds the fuzzer, and instruments this package's
/// modules, but not its dependencies and plugins.
let extraTargets = Context.environment["RCDOCTOR_BUILD"]
let sanitizers = ["-sanitize=fuzzer,address"]

// Each module lists what it imports, and follows those modules. docs/internals/architecture.md describes them.
let package = Package(
    name: "rcdoctor",
    products: [.executable(name: "rcdoctor", targets: ["rcdoctor"])],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl", exact: "2.37.6"),
        .package(url: "https://github.com/apple/swift-system", exact: "1.8.1"),
        .package(url: "https://github.com/groue/GRDB.swift", exact: "7.10.0"),
        .package(url: "https://github.com/swiftlang/swift-subprocess", exact: "1.0.2", traits: []),
    ],
    targets: [
        .systemLibrary(name: "CArchive", path: "Sources/Core/CArchive", providers: [.apt(["libarchive-dev"])]),
        .systemLibrary(name: "CCrypto", path: "Sources/Core/CCrypto", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CMalloc", path: "Sources/Core/CMalloc"),
        .systemLibrary(name: "CPcap", path: "Sources/Collect/CPcap", providers: [.apt(["libpcap-dev"])]),
        .systemLibrary(name: "CSQLite", path: "Sources/Core/CSQLite", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "CYAML", path: "Sources/Core/CYAML", providers: [.apt(["libyaml-dev"])]),
        .systemLibrary(name: "CZlib", path: "Sources/Core/CZlib", providers: [.apt(["zlib1g-dev"])]),
        .target(
            name: "CBuild",
            path: "Sources/Core/CBuild",
            cSettings: [.define("RCDOCTOR_COMMIT", to: "\"\(Context.environment["RCDOCTOR_COMMIT"] ?? "")\"")]
        ),
        module("Sources/Core/UserText", imports: "CYAML"),
        module("Sources/Core/ClusterModel", imports: "CCrypto UserText", isParser: true),
        module(
            "Sources/Core/Platform",
            imports: "CArchive CMalloc CZlib ClusterModel Subprocess SystemPackage UserText"
        ),
        module("Sources/Core/Localization", imports: "UserText", plugin: "EmbedFiles"),
        module("Sources/Core/Facts", imports: "ClusterModel GRDB GRDBSQLite", plugin: "GenerateFacts"),

        module("Sources/Protocols/RESP", isParser: true),
        module("Sources/Protocols/ClusterBus", imports: "ClusterModel", isParser: true),
        module("Sources/Protocols/Keyspace", imports: "ClusterModel RESP", isParser: true),
        module("Sources/Protocols/Replication", imports: "Keyspace RESP", isParser: true),
        module(
            "Sources/Protocols/ServerConnection",
            imports: "ClusterModel Logging NIOCore NIOPosix NIOSSL NIOTLS Platform RESP"
        ),

        module("Sources/Collect/Samples", imports: "ClusterModel Facts Keyspace RESP"),
        module("Sources/Collect/SavedData", imports: "ClusterModel Keyspace Localization Platform"),
        module(
            "Sources/Collect/HostAccess",
            imports: "ClusterModel Facts Platform RESP ServerConnection",
            plugin: "EmbedFiles"
        ),
        module(
            "Sources/Collect/Nodes",
            imports: "ClusterModel Facts GRDB HostAccess Keyspace Platform RESP Samples ServerConnection"
        ),
        module(
            "Sources/Collect/ConfigFiles",
            imports:
                "ClusterModel Facts Keyspace Localization Nodes Platform RESP Samples SavedData ServerConnection UserText"
        ),
        module("Sources/Collect/Hosts", imports: "ClusterModel ConfigFiles Facts HostAccess Nodes Platform Samples"),
        module(
            "Sources/Collect/Capture",
            imports: "CPcap ClusterBus ClusterModel Facts Keyspace Platform RESP Replication SystemPackage"
        ),

        module("Sources/Diagnose/Deployment", imports: "ClusterModel Facts GRDB Platform Samples"),
        module("Sources/Diagnose/Derivations", imports: "ClusterModel Deployment Facts GRDB Platform Samples"),
        module("Sources/Diagnose/RuleFormat", imports: "UserText"),
        module(
            "Sources/Diagnose/Rules",
            imports: "ClusterModel Facts GRDB GRDBSQLite Localization Platform RuleFormat UserText"
        ),
        module(
            "Sources/Diagnose/Diagnosis",
            imports: "ClusterModel Deployment Derivations Facts GRDB Localization RuleFormat Rules Samples UserText"
        ),
        module(
            "Sources/Diagnose/Examination",
            imports: """
                Capture ClusterModel ConfigFiles Deployment Derivations Diagnosis Facts HostAccess Hosts Nodes Platform RuleFormat
                Rules Samples
                """
        ),
        module(
            "Sources/Diagnose/RuleLoading",
            imports: "Diagnosis Examination Facts Localization Platform RuleFormat Rules UserText",
            plugin: "EmbedRules"
        ),

        module(
            "Sources/Repair/Gate",
            imports: "ClusterModel Deployment Diagnosis Facts Localization Platform RESP RuleFormat Rules UserText",
            readsOnlyModel: true
        ),
        module(
            "Sources/Repair/RepairPlanning",
            imports: """
                ClusterModel ConfigFiles Deployment Diagnosis Examination Facts Gate HostAccess Hosts Localization Platform
                RESP RuleFormat Rules ServerConnection UserText
                """,
            readsOnlyModel: true
        ),
        module(
            "Sources/Repair/RepairExecution",
            imports: """
                ClusterModel Deployment Derivations Diagnosis Examination Facts Gate HostAccess Hosts Keyspace Localization Nodes
                Platform RESP RepairPlanning Replication RuleFormat Rules Samples SavedData ServerConnection
                """,
            plugin: "EmbedFiles"
        ),

        module(
            "Sources/Present/Reports",
            imports: """
                ClusterModel Deployment Derivations Diagnosis Facts GRDB Keyspace Localization Platform RuleFormat Rules Samples
                UserText
                """,
            plugin: "EmbedFiles"
        ),
        module("Sources/Present/History", imports: "ClusterModel Facts GRDB Platform RuleFormat"),
        module(
            "Sources/Present/Watch",
            imports: """
                Capture ClusterModel Deployment Derivations Diagnosis Examination Facts GRDB History Localization NIOCore NIOHTTP1
                NIOPosix NIOSSL Nodes Platform Reports RuleFormat Rules Samples ServerConnection UserText
                """,
            plugin: "EmbedFiles"
        ),

        module("Sources/Lab", imports: "ClusterModel Platform RESP ServerConnection", plugin: "EmbedFiles"),
        module(
            "Sources/CLI/Commands",
            imports: """
                ArgumentParser CBuild CSQLite Capture ClusterModel ConfigFiles Deployment Derivations Diagnosis Examination Facts
                Gate History HostAccess Hosts Keyspace Lab Localization Logging Nodes Platform RepairExecution RepairPlanning
                Reports RuleFormat RuleLoading Rules Samples SavedData ServerConnection UserText Watch
                """
        ),
        executable("Sources/CLI/rcdoctor", imports: "Commands"),

        executable("Plugins/FactGenerator"),
        executable("Plugins/FileEmbedder"),
        executable("Plugins/RuleEmbedder", imports: "RuleFormat"),
        .plugin(name: "GenerateFacts", capability: .buildTool(), dependencies: ["FactGenerator"]),
        .plugin(name: "EmbedFiles", capability: .buildTool(), dependencies: ["FileEmbedder"]),
        // SwiftPM notices added and removed files only below a target, so this one has a symbolic link to `rules`.
        .plugin(name: "EmbedRules", capability: .buildTool(), dependencies: ["RuleEmbedder"], exclude: ["rules"]),

        // Tests and tools import most modules, so they list only those that they don't get indirectly.
        .target(name: "CTestSetup", path: "Tests/Support/CTestSetup", publicHeadersPath: "."),
        module("Tests/Support/TestSupport", imports: "NIOCore NIOPosix Platform RESP SystemPackage"),
        module("Tests/Support/SampleCluster", imports: "Nodes RuleFormat"),
        module("Tests/Support/CommandSupport", imports: "Commands TestSupport"),
        tests("CoreTests", imports: "GRDB Hosts Localization SystemPackage TestSupport"),
        tests("ProtocolsTests", imports: "ClusterBus Replication ServerConnection TestSupport"),
        tests("CollectTests", imports: "Capture GRDB Hosts SampleCluster TestSupport"),
        tests("DiagnoseTests", imports: "GRDB GRDBSQLite RepairPlanning Reports RuleLoading SampleCluster TestSupport"),
        tests("RepairTests", imports: "GRDB RepairExecution RuleLoading SampleCluster SystemPackage TestSupport"),
        tests("PresentTests", imports: "GRDB SampleCluster TestSupport Watch"),
        tests("CLITests", imports: "CommandSupport GRDB"),
        tests("PluginsTests", imports: "FactGenerator"),
        tests("ServerTests", imports: "CTestSetup TestSupport"),
    ]
)

let fuzzedModules = "GRDB RepairExecution Reports"

if extraTargets == "fuzz" {
    package.targets.append(module("Tests/Fuzzing", imports: fuzzedModules))
    // The fuzzer needs no built-in rules, and their build tool can't link instrumented modules.
    package.targets.removeAll { $0.name == "EmbedRules" }
    package.targets.first { $0.name == "RuleLoading" }?.plugins = nil
    for target in package.targets where target.type == .regular {
        target.swiftSettings?.append(.unsafeFlags(sanitizers))
    }
    package.targets.append(
        .executableTarget(
            name: "Fuzzer",
            dependencies: ["Fuzzing"],
            path: "Tests/Support/Fuzzer",
            linkerSettings: [.unsafeFlags(sanitizers)]
        )
    )
} else if extraTargets == "all" {
    package.products.append(.executable(name: "rcdoctor-dev", targets: ["DevTool"]))
    package.targets += [
        executable("Tests/DevTool", imports: "ArgumentParser GRDB Lab RuleLoading TestSupport"),
        executable("Benchmarks/Simulator", imports: "ArgumentParser History TestSupport"),
        tests("IntegrationTests", imports: "CommandSupport DevTool GRDB SampleCluster"),
        // Without libFuzzer, the fuzz targets are only compiled.
        tests("Fuzzing", imports: fuzzedModules),
    ]
}

// SwiftPM 6.3 recompiles a target only when one of its own dependencies changes. Without the indirect ones, a target
// would keep the old memory layout of a struct that has gained a field.
var reachableModules: [String: Set<String>] = [:]
for target in package.targets where target.swiftSettings != nil {
    let direct = target.dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
    let indirect = Set(direct.flatMap { reachableModules[$0] ?? [] })
    reachableModules[target.name] = indirect.union([target.name])
    target.dependencies += indirect.subtracting(direct).sorted().map { .target(name: $0) }
}

/// - Parameters:
///   - isParser: whether debug builds optimize the module, because most tests depend on its speed.
///   - readsOnlyModel: whether the module must get its answers from `Deployment`, and not from replies or by SQL.
func module(
    _ path: String,
    imports: String = "",
    plugin: String? = nil,
    isParser: Bool = false,
    readsOnlyModel: Bool = false
) -> Target {
    // SwiftPM lets a module import any indirect dependency, but the compiler rejects the real name of an aliased one.
    let aliases = ["Samples", "Nodes", "GRDB"].flatMap { ["-module-alias", "Forbidden\($0)=\($0)"] }
    let optimization = SwiftSetting.unsafeFlags(["-Osize", "-assert-config", "Debug"], .when(configuration: .debug))
    return .target(
        name: name(of: path),
        dependencies: dependencies(imports),
        path: path,
        swiftSettings: languageSettings() + (isParser ? [optimization] : [])
            + (readsOnlyModel ? [.unsafeFlags(aliases)] : []),
        plugins: plugin.map { [.plugin(name: $0)] }
    )
}

func executable(_ path: String, imports: String = "") -> Target {
    .executableTarget(
        name: name(of: path),
        dependencies: dependencies(imports),
        path: path,
        swiftSettings: languageSettings()
    )
}

func tests(_ name: String, imports: String) -> Target {
    .testTarget(name: name, dependencies: dependencies(imports), swiftSettings: languageSettings())
}

func name(of path: String) -> String { String(path.split(separator: "/").last ?? "") }

func languageSettings() -> [SwiftSetting] {
    ["ExistentialAny", "MemberImportVisibility", "InternalImportsByDefault"].map { .enableUpcomingFeature($0) }
}

func dependencies(_ imports: String) -> [Target.Dependency] {
    let packages = [
        "ArgumentParser": "swift-argument-parser", "GRDB": "GRDB.swift", "GRDBSQLite": "GRDB.swift",
        "Logging": "swift-log", "NIOCore": "swift-nio", "NIOHTTP1": "swift-nio", "NIOPosix": "swift-nio",
        "NIOSSL": "swift-nio-ssl", "NIOTLS": "swift-nio", "Subprocess": "swift-subprocess",
        "SystemPackage": "swift-system",
    ]
    return imports.split(whereSeparator: \.isWhitespace).map(String.init).map { name in
        packages[name].map { .product(name: name, package: $0) } ?? .byName(name: name)
    }
}

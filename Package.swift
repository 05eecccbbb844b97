// swift-tools-version: 6.2
import PackageDescription

let languageSettings: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("InternalImportsByDefault"),
]

/// SwiftPM builds all test targets together, so those that `make test` does not run are declared only on request.
///
/// `all` adds the integration tests and the development tools. `fuzz` adds the fuzzer, and instruments this package's
/// modules, but not its dependencies and build tools.
let extraTargets = Context.environment["RCDOCTOR_BUILD"]
let isFuzzing = extraTargets == "fuzz"
let sanitizers = ["-sanitize=fuzzer,address"]

let settings = languageSettings + (isFuzzing ? [.unsafeFlags(sanitizers)] : [])

/// Debug builds optimize the modules that work byte by byte, because most tests depend on their speed.
let parserSettings = settings + [.unsafeFlags(["-Osize", "-assert-config", "Debug"], .when(configuration: .debug))]

// A target lists the modules that it imports, and after "Indirect" the modules that those import: SwiftPM 6.3 recompiles
// a target only when a listed module changes. `make lint` checks the lists; docs/internals/architecture.md describes the modules.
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
        .package(url: "https://github.com/jpsim/Yams", exact: "6.2.2"),
        .package(url: "https://github.com/swiftlang/swift-subprocess", exact: "1.0.2", traits: []),
    ],
    targets: [
        // MARK: Core

        .target(
            name: "CBuild",
            path: "Sources/Core/CBuild",
            cSettings: [.define("RCDOCTOR_COMMIT", to: "\"\(Context.environment["RCDOCTOR_COMMIT"] ?? "")\"")]
        ),
        .systemLibrary(name: "CCrypto", path: "Sources/Core/CCrypto", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CMalloc", path: "Sources/Core/CMalloc"),
        .systemLibrary(name: "CSQLite", path: "Sources/Core/CSQLite", providers: [.apt(["libsqlite3-dev"])]),
        .target(
            name: "ClusterModel",
            dependencies: ["CCrypto"],
            path: "Sources/Core/ClusterModel",
            swiftSettings: parserSettings
        ),
        .target(
            name: "Platform",
            dependencies: [
                "CMalloc", "ClusterModel",
                .product(name: "Subprocess", package: "swift-subprocess"),
                .product(name: "SystemPackage", package: "swift-system"),
            ],
            path: "Sources/Core/Platform",
            swiftSettings: settings
        ),
        .target(
            name: "Localization",
            path: "Sources/Core/Localization",
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),
        .target(
            name: "Facts",
            dependencies: [
                "ClusterModel",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "GRDBSQLite", package: "GRDB.swift"),
            ],
            path: "Sources/Core/Facts",
            swiftSettings: settings,
            plugins: ["GenerateFacts"]
        ),

        // MARK: Protocols

        .target(name: "RESP", path: "Sources/Protocols/RESP", swiftSettings: parserSettings),
        .target(
            name: "ClusterBus",
            dependencies: ["ClusterModel"],
            path: "Sources/Protocols/ClusterBus",
            swiftSettings: parserSettings
        ),
        .target(
            name: "Keyspace",
            dependencies: ["ClusterModel", "RESP"],
            path: "Sources/Protocols/Keyspace",
            swiftSettings: parserSettings
        ),
        .target(
            name: "Replication",
            dependencies: [
                "Keyspace",
                // Indirect
                "ClusterModel", "RESP",
            ],
            path: "Sources/Protocols/Replication",
            swiftSettings: parserSettings
        ),
        .target(
            name: "ServerConnection",
            dependencies: [
                "ClusterModel", "Platform", "RESP",
                .product(name: "Logging", package: "swift-log"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
                .product(name: "NIOTLS", package: "swift-nio"),
            ],
            path: "Sources/Protocols/ServerConnection",
            swiftSettings: settings
        ),

        // MARK: Collect

        .systemLibrary(name: "CPcap", path: "Sources/Collect/CPcap", providers: [.apt(["libpcap-dev"])]),
        .target(
            name: "HostAccess",
            dependencies: ["ClusterModel", "Facts", "Platform", "RESP", "ServerConnection"],
            path: "Sources/Collect/HostAccess",
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),
        .target(
            name: "Nodes",
            dependencies: [
                "ClusterModel", "Facts", "HostAccess", "Keyspace", "Platform", "RESP", "ServerConnection",
                .product(name: "GRDB", package: "GRDB.swift"),
            ],
            path: "Sources/Collect/Nodes",
            swiftSettings: settings
        ),
        .target(
            name: "ConfigFiles",
            dependencies: [
                "ClusterModel", "Facts", "HostAccess", "Keyspace", "Nodes", "Platform", "RESP", "ServerConnection",
                .product(name: "Yams", package: "Yams"),
            ],
            path: "Sources/Collect/ConfigFiles",
            swiftSettings: settings
        ),
        .target(
            name: "Hosts",
            dependencies: [
                "ClusterModel", "ConfigFiles", "Facts", "HostAccess", "Nodes", "Platform",
                // Indirect
                "Keyspace", "RESP", "ServerConnection",
            ],
            path: "Sources/Collect/Hosts",
            swiftSettings: settings
        ),
        .target(
            name: "Capture",
            dependencies: [
                "CPcap", "ClusterBus", "ClusterModel", "Facts", "Keyspace", "Platform", "RESP", "Replication",
                .product(name: "SystemPackage", package: "swift-system"),
            ],
            path: "Sources/Collect/Capture",
            swiftSettings: settings
        ),

        // MARK: Diagnose

        .target(
            name: "Derivations",
            dependencies: [
                "ClusterModel", "Facts", "Nodes",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "HostAccess", "Keyspace", "Platform", "RESP", "ServerConnection",
            ],
            path: "Sources/Diagnose/Derivations",
            swiftSettings: settings
        ),
        .target(
            name: "RuleFormat",
            dependencies: ["Localization", .product(name: "Yams", package: "Yams")],
            path: "Sources/Diagnose/RuleFormat",
            swiftSettings: settings
        ),
        .target(
            name: "Rules",
            dependencies: [
                "ClusterModel", "Facts", "Localization", "Platform", "RuleFormat",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "GRDBSQLite", package: "GRDB.swift"),
            ],
            path: "Sources/Diagnose/Rules",
            swiftSettings: settings
        ),
        .target(
            name: "Diagnosis",
            dependencies: [
                "ClusterModel", "Derivations", "Facts", "Localization", "Nodes", "RuleFormat", "Rules",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "HostAccess", "Keyspace", "Platform", "RESP", "ServerConnection",
            ],
            path: "Sources/Diagnose/Diagnosis",
            swiftSettings: settings
        ),
        .target(
            name: "Examination",
            dependencies: [
                "Capture", "ClusterModel", "ConfigFiles", "Derivations", "Diagnosis", "Facts", "HostAccess", "Hosts",
                "Nodes", "Platform", "RuleFormat", "Rules",
                // Indirect
                "ClusterBus", "Keyspace", "Localization", "RESP", "Replication", "ServerConnection",
            ],
            path: "Sources/Diagnose/Examination",
            swiftSettings: settings
        ),
        .target(
            name: "RuleLoading",
            dependencies: [
                "Diagnosis", "Examination", "Facts", "Localization", "Platform", "RuleFormat", "Rules",
                // Indirect
                "Capture", "ClusterBus", "ClusterModel", "ConfigFiles", "Derivations", "HostAccess", "Hosts",
                "Keyspace", "Nodes", "RESP", "Replication", "ServerConnection",
                // Run by the plugin
                .target(name: "RuleEmbedder"),
            ],
            path: "Sources/Diagnose/RuleLoading",
            swiftSettings: settings,
            plugins: ["EmbedRules"]
        ),

        // MARK: Repair

        .target(
            name: "RepairPlanning",
            dependencies: [
                "ClusterModel", "ConfigFiles", "Derivations", "Diagnosis", "Examination", "Facts", "HostAccess",
                "Hosts", "Localization", "Nodes", "Platform", "RESP", "RuleFormat", "Rules", "ServerConnection",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "Capture", "ClusterBus", "Keyspace", "Replication",
            ],
            path: "Sources/Repair/RepairPlanning",
            swiftSettings: settings
        ),
        .target(
            name: "RepairExecution",
            dependencies: [
                "ClusterModel", "Derivations", "Diagnosis", "Examination", "Facts", "HostAccess", "Hosts", "Keyspace",
                "Localization", "Nodes", "Platform", "RESP", "RepairPlanning", "RuleFormat", "Rules",
                "ServerConnection",
                // Indirect
                "Capture", "ClusterBus", "ConfigFiles", "Replication",
            ],
            path: "Sources/Repair/RepairExecution",
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),

        // MARK: Present

        .target(
            name: "Reports",
            dependencies: [
                "ClusterModel", "Derivations", "Diagnosis", "Facts", "Keyspace", "Localization", "Nodes", "Platform",
                "RuleFormat", "Rules",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "HostAccess", "RESP", "ServerConnection",
            ],
            path: "Sources/Present/Reports",
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),
        .target(
            name: "History",
            dependencies: [
                "ClusterModel", "Facts", "Platform", "RuleFormat",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "Localization",
            ],
            path: "Sources/Present/History",
            swiftSettings: settings
        ),
        .target(
            name: "Watch",
            dependencies: [
                "Capture", "ClusterModel", "Derivations", "Diagnosis", "Examination", "Facts", "History",
                "Localization", "Nodes", "Platform", "Reports", "RuleFormat", "Rules", "ServerConnection",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "NIOSSL", package: "swift-nio-ssl"),
                // Indirect
                "ClusterBus", "ConfigFiles", "HostAccess", "Hosts", "Keyspace", "RESP", "Replication",
            ],
            path: "Sources/Present/Watch",
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),

        // MARK: Lab

        .target(
            name: "Lab",
            dependencies: ["ClusterModel", "Platform", "RESP", "ServerConnection"],
            swiftSettings: settings,
            plugins: ["EmbedFiles"]
        ),

        // MARK: CLI

        .target(
            name: "Commands",
            dependencies: [
                "CBuild", "CSQLite", "Capture", "ClusterModel", "ConfigFiles", "Derivations", "Diagnosis",
                "Examination", "Facts", "History", "HostAccess", "Hosts", "Keyspace", "Lab", "Localization", "Nodes",
                "Platform", "RepairExecution", "RepairPlanning", "Reports", "RuleFormat", "RuleLoading", "Rules",
                "ServerConnection", "Watch",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Logging", package: "swift-log"),
                .product(name: "Yams", package: "Yams"),
                // Indirect
                "ClusterBus", "RESP", "Replication",
            ],
            path: "Sources/CLI/Commands",
            swiftSettings: settings
        ),
        .executableTarget(
            name: "rcdoctor",
            dependencies: [
                "Commands",
                // Indirect
                "Capture", "ClusterBus", "ClusterModel", "ConfigFiles", "Derivations", "Diagnosis", "Examination",
                "Facts", "History", "HostAccess", "Hosts", "Keyspace", "Lab", "Localization", "Nodes", "Platform",
                "RESP", "RepairExecution", "RepairPlanning", "Replication", "Reports", "RuleFormat", "RuleLoading",
                "Rules", "ServerConnection", "Watch",
            ],
            path: "Sources/CLI/rcdoctor",
            swiftSettings: settings
        ),

        // MARK: Plugins

        .executableTarget(name: "FactGenerator", path: "Plugins/FactGenerator", swiftSettings: languageSettings),
        .executableTarget(name: "FileEmbedder", path: "Plugins/FileEmbedder", swiftSettings: languageSettings),
        .executableTarget(
            name: "RuleEmbedder",
            dependencies: [
                "RuleFormat",
                // Indirect
                "Localization",
            ],
            path: "Plugins/RuleEmbedder",
            swiftSettings: languageSettings
        ),
        .plugin(name: "GenerateFacts", capability: .buildTool(), dependencies: ["FactGenerator"]),
        .plugin(name: "EmbedFiles", capability: .buildTool(), dependencies: ["FileEmbedder"]),
        // SwiftPM notices added and removed files only below a target, so this one has a symbolic link to `rules`.
        .plugin(name: "EmbedRules", capability: .buildTool(), dependencies: ["FileEmbedder"], exclude: ["rules"]),

        // MARK: Tests

        .target(name: "CTestSetup", path: "Tests/Support/CTestSetup", publicHeadersPath: "."),
        .target(
            name: "TestSupport",
            dependencies: [
                "ClusterModel", "Platform", "RESP",
                .product(name: "NIOCore", package: "swift-nio"),
                .product(name: "NIOPosix", package: "swift-nio"),
                .product(name: "SystemPackage", package: "swift-system"),
            ],
            path: "Tests/Support/TestSupport",
            swiftSettings: settings
        ),
        .target(
            name: "SampleCluster",
            dependencies: [
                "ClusterModel", "Facts", "Nodes", "RuleFormat",
                // Indirect
                "HostAccess", "Keyspace", "Localization", "Platform", "RESP", "ServerConnection",
            ],
            path: "Tests/Support/SampleCluster",
            swiftSettings: settings
        ),
        .target(
            name: "CommandSupport",
            dependencies: [
                "Commands", "Platform", "TestSupport",
                // Indirect
                "Capture", "ClusterBus", "ClusterModel", "ConfigFiles", "Derivations", "Diagnosis", "Examination",
                "Facts", "History", "HostAccess", "Hosts", "Keyspace", "Lab", "Localization", "Nodes", "RESP",
                "RepairExecution", "RepairPlanning", "Replication", "Reports", "RuleFormat", "RuleLoading", "Rules",
                "ServerConnection", "Watch",
            ],
            path: "Tests/Support/CommandSupport",
            swiftSettings: settings
        ),
        .testTarget(
            name: "CoreTests",
            dependencies: [
                "ClusterModel", "Facts", "Hosts", "Localization", "Platform", "TestSupport",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "SystemPackage", package: "swift-system"),
                // Indirect
                "ConfigFiles", "HostAccess", "Keyspace", "Nodes", "RESP", "ServerConnection",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "ProtocolsTests",
            dependencies: [
                "ClusterBus", "ClusterModel", "Keyspace", "RESP", "Replication", "ServerConnection", "TestSupport",
                // Indirect
                "Platform",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "CollectTests",
            dependencies: [
                "Capture", "ClusterModel", "ConfigFiles", "Facts", "HostAccess", "Hosts", "Keyspace", "Nodes",
                "Platform", "RESP", "SampleCluster", "ServerConnection", "TestSupport",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "ClusterBus", "Localization", "Replication", "RuleFormat",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "DiagnoseTests",
            dependencies: [
                "Capture", "ClusterModel", "Derivations", "Diagnosis", "Examination", "Facts", "HostAccess", "Hosts",
                "Keyspace", "Localization", "Nodes", "RepairPlanning", "Reports", "RuleFormat", "RuleLoading", "Rules",
                "SampleCluster", "TestSupport",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "GRDBSQLite", package: "GRDB.swift"),
                // Indirect
                "ClusterBus", "ConfigFiles", "Platform", "RESP", "Replication", "ServerConnection",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "RepairTests",
            dependencies: [
                "ClusterModel", "Derivations", "Diagnosis", "Examination", "Facts", "HostAccess", "Hosts",
                "Localization", "Nodes", "Platform", "RESP", "RepairExecution", "RepairPlanning", "RuleFormat",
                "RuleLoading", "Rules", "SampleCluster", "ServerConnection", "TestSupport",
                .product(name: "GRDB", package: "GRDB.swift"),
                .product(name: "SystemPackage", package: "swift-system"),
                // Indirect
                "Capture", "ClusterBus", "ConfigFiles", "Keyspace", "Replication",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "PresentTests",
            dependencies: [
                "ClusterModel", "Derivations", "Diagnosis", "Facts", "History", "Localization", "Nodes", "Platform",
                "Reports", "RuleFormat", "Rules", "SampleCluster", "TestSupport", "Watch",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "Capture", "ClusterBus", "ConfigFiles", "Examination", "HostAccess", "Hosts", "Keyspace", "RESP",
                "Replication", "ServerConnection",
            ],
            swiftSettings: settings
        ),
        .testTarget(
            name: "CLITests",
            dependencies: [
                "ClusterModel", "CommandSupport", "Commands", "History", "TestSupport", "Watch",
                // Indirect
                "Capture", "ClusterBus", "ConfigFiles", "Derivations", "Diagnosis", "Examination", "Facts",
                "HostAccess", "Hosts", "Keyspace", "Lab", "Localization", "Nodes", "Platform", "RESP",
                "RepairExecution", "RepairPlanning", "Replication", "Reports", "RuleFormat", "RuleLoading", "Rules",
                "ServerConnection",
            ],
            swiftSettings: settings
        ),
        .testTarget(name: "PluginsTests", dependencies: ["FactGenerator"], swiftSettings: settings),
        .testTarget(
            name: "ServerTests",
            dependencies: [
                "RESP", "TestSupport",
                // Indirect
                "ClusterModel", "Platform",
                // Only linked
                .target(name: "CTestSetup"),
            ],
            swiftSettings: settings
        ),
    ]
)

let fuzzedModules: [Target.Dependency] = [
    "Capture", "ClusterBus", "ClusterModel", "ConfigFiles", "Diagnosis", "Examination", "Facts", "Keyspace", "RESP",
    "RepairExecution", "RepairPlanning", "Replication", "Reports", "RuleFormat", "Rules",
    .product(name: "GRDB", package: "GRDB.swift"),
    // Indirect
    "Derivations", "HostAccess", "Hosts", "Localization", "Nodes", "Platform", "ServerConnection",
]

if isFuzzing {
    package.targets += [
        .target(name: "Fuzzing", dependencies: fuzzedModules, path: "Tests/Fuzzing", swiftSettings: settings),
        .executableTarget(
            name: "Fuzzer",
            dependencies: [],
            path: "Tests/Support/Fuzzer",
            linkerSettings: [.unsafeFlags(sanitizers)]
        ),
    ]
} else if extraTargets == "all" {
    package.products += [.executable(name: "rcdoctor-dev", targets: ["DevTool"])]
    package.targets += [
        .executableTarget(
            name: "DevTool",
            dependencies: [
                "Capture", "ClusterModel", "Facts", "Lab", "Platform", "RESP", "RuleFormat", "RuleLoading", "Rules",
                "TestSupport",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "ClusterBus", "ConfigFiles", "Derivations", "Diagnosis", "Examination", "HostAccess", "Hosts",
                "Keyspace", "Localization", "Nodes", "Replication", "ServerConnection",
            ],
            path: "Tests/DevTool",
            swiftSettings: settings
        ),
        .executableTarget(
            name: "Simulator",
            dependencies: [
                "Facts", "History", "Platform", "RESP", "RuleFormat", "TestSupport",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                // Indirect
                "ClusterModel", "Localization",
            ],
            path: "Benchmarks/Simulator",
            swiftSettings: settings
        ),
        .testTarget(
            name: "IntegrationTests",
            dependencies: [
                "ClusterModel", "CommandSupport", "ConfigFiles", "DevTool", "Diagnosis", "Examination", "Facts",
                "History", "HostAccess", "Hosts", "Lab", "Localization", "Nodes", "Platform", "RESP", "RepairExecution",
                "RepairPlanning", "Reports", "RuleFormat", "RuleLoading", "Rules", "SampleCluster", "ServerConnection",
                "TestSupport", "Watch",
                .product(name: "GRDB", package: "GRDB.swift"),
                // Indirect
                "Capture", "ClusterBus", "Commands", "Derivations", "Keyspace", "Replication",
            ],
            swiftSettings: settings
        ),
        // Without libFuzzer, the fuzz targets are only compiled.
        .testTarget(name: "Fuzzing", dependencies: fuzzedModules, swiftSettings: settings),
    ]
}

package import Facts
package import Nodes
import Platform

/// What the files of nodes hold, before it becomes facts.
package struct FileSample: Sendable {
    package var configs: [ConfigSample] = []
    package var nodesConfs: [NodesConfSample] = []
    package var logs: [LogSample] = []
    var aclFiles: [ACLFileSample] = []
    /// The invalid lines of config files whose servers are not examined.
    var lineProblems: [ConfigProblemFact] = []
    package var dataFiles: [DataFileSample] = []
    package var runsFrom: [RunsFromFact] = []
    var startupPaths: [StartupPathFact] = []
    var startupLines: [StartupLineFact] = []
    package var inputs: [InputFact] = []
    package var containers: [ContainerFact] = []
    package var monitors: [SentinelMonitorFact] = []
    package var addresses: [ConfiguredAddressFact] = []
    package var relations: [ServerRelationFact] = []
    /// The outcome of reading them, and what could not be collected.
    package var collections: [CollectionFact] = []

    package init() {}

    package mutating func add(_ other: FileSample) {
        configs += other.configs
        nodesConfs += other.nodesConfs
        logs += other.logs
        aclFiles += other.aclFiles
        lineProblems += other.lineProblems
        dataFiles += other.dataFiles
        runsFrom += other.runsFrom
        startupPaths += other.startupPaths
        startupLines += other.startupLines
        inputs += other.inputs
        containers += other.containers
        monitors += other.monitors
        addresses += other.addresses
        relations += other.relations
        collections += other.collections
    }

    /// Writes the sample as facts; a password is stored only as whether it is set and a number for comparison.
    package func write(
        to writer: borrowing FactWriter,
        numbers: inout SecretOrdinals,
        ruleOrdinals: inout SecretOrdinals
    ) throws {
        try writer.add(configs.map(\.fact))
        try writer.add(configs.flatMap(\.portFacts))
        try writer.add(configs.flatMap(\.problemFacts) + aclFiles.flatMap(\.problems) + lineProblems)
        try writer.add(configs.flatMap(\.configFacts))
        try writer.add(configs.flatMap(\.recentDirectives))
        for config in configs { try writer.add(config.secretFacts(&numbers)) }
        try writer.add(nodesConfs.map(\.fact))
        for file in nodesConfs { try writer.add(file.members) }
        try writer.add(logs.map(\.fact))
        try writer.add(logs.flatMap(\.events))
        try writer.add(logs.flatMap(\.entries))
        try writer.add(logs.flatMap(\.warnings))
        for file in aclFiles {
            try writer.add(file.facts(&numbers, ruleOrdinals: &ruleOrdinals))
            try writer.add(file.passwordFacts(&numbers))
        }
        for config in configs { try writer.add(config.sentinel?.credentialFacts(of: config, numbers: &numbers) ?? []) }
        try writer.add(dataFiles.flatMap(\.facts))
        try writer.add(runsFrom)
        try writer.add(startupPaths)
        try writer.add(startupLines)
        try writer.add(inputs)
        try writer.add(containers)
        try writer.add(monitors)
        try writer.add(addresses)
        try writer.add(relations)
        try writer.add(collections)
    }
}

extension FileSample {
    /// The files that a config file refers to, when no running node provides more.
    package init(_ config: ConfigSample) {
        configs = [config]
        nodesConfs = [NodesConfSample(config)].compactMap { $0 }
        guard config.isReadable else {
            collections = [config.collection] + nodesConfs.map(\.collection)
            return
        }
        if let name = config.text("logfile") {
            let log = LogSample(
                node: config.node,
                file: FilePath.absolute(name, in: config.dataDirectory),
                files: config.files
            )
            // A node that was never started has no log.
            if !log.isMissing { logs = [log] }
        }
        if let name = config.text("aclfile") {
            let path = FilePath.absolute(name, in: config.dataDirectory)
            aclFiles = [ACLFileSample(node: config.node, file: path, files: config.files, reader: config.reader)]
                .filter { $0.failure?.mayExistElsewhere != true }
        } else if config.last("user") != nil {
            aclFiles = [ACLFileSample(config)]
        }
        // A Sentinel saves nothing.
        if !config.isSentinel {
            dataFiles = [DataFileSample(node: config.node, data: DataDirectory(config), files: config.files)]
        }
        collections =
            [config.collection] + nodesConfs.map(\.collection) + logs.map(\.collection) + aclFiles.map(\.collection)
            + dataFiles.map(\.collection)
    }
}

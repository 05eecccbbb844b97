import ClusterModel
import Facts
import Nodes
import Platform
import Samples

extension ConfigSample {
    var fact: ConfigFileFact {
        // A path inside a container does not identify a directory on the host.
        let data = container == nil ? dataDirectory : files.identity(dataDirectory)
        // With its arguments swapped, the line would begin with the secret name.
        func isCommand(_ name: String) -> Bool {
            ServerCommand.find([name]) != nil || ServerCommand.containers[name.uppercased()] != nil
        }
        let renamed = renamedCommands.filter(isCommand)
        let sentinelRenames = sentinelArguments(of: "rename-command").compactMap { $0.dropFirst().first?.lowercased() }
        return ConfigFileFact(
            node: node,
            file: file,
            directory: directory,
            host: isReadable ? host : nil,
            port: isReadable ? port : nil,
            busPort: busPort,
            clusterEnabled: clusterEnabled,
            nodesFile: isReadable ? nodesFile : nil,
            renamesForSentinel: !sentinelRenames.isEmpty,
            sentinelRenames: sentinelRenames.filter(isCommand).joined(separator: " "),
            renamedCommands: renamed.isEmpty ? nil : renamed.joined(separator: " "),
            dataDirectory: isReadable ? data : nil,
            readable: isReadable,
            complete: isComplete,
            problem: lines.failure?.description,
            ageSeconds: lines.modificationTime.map(files.clock.age),
            deployment: deployment,
            inContainer: container != nil,
            isLocal: files.isLocalHost,
            directoryAssumed: isDataDirectoryAssumed,
            roleUnknown: hasUnknownRole,
            executable: release?.description,
            flavour: release?.version.flavour.rawValue,
            versionNumber: release?.version.number,
            // Rules take the servers with a start file for all servers that are started.
            startFile: hasUnexaminedPeers ? nil : start?.place.file,
            remoteAccess: remoteAccess
        )
    }

    var portFacts: [ConfigPortFact] {
        guard isReadable else { return [] }
        func fact(_ port: Int?, use: String, directive: String) -> [ConfigPortFact] {
            guard let port, port != 0 else { return [] }
            return [
                ConfigPortFact(
                    node: node,
                    file: file,
                    host: host,
                    port: port,
                    use: use,
                    source: place(directive),
                    overrides: overridden(directive).map { "\($0.file):\($0.number)" },
                    deployment: deployment
                )
            ]
        }
        let busSource = text("cluster-port").map { $0 != "0" } == true ? "cluster-port" : portDirective
        return fact(plainPort, use: "client", directive: "port") + fact(tlsPort, use: "tls", directive: "tls-port")
            + fact(busPort, use: "bus", directive: busSource)
    }

    var problemFacts: [ConfigProblemFact] {
        let problems = lines.problems + StartObstacles(self).problems + (sentinel?.problems ?? []) + variableProblems
        // A copy or a repository lacks empty directories and installed files, and does not show the working directory.
        let assumedKinds = deployment != nil && !files.isLocalHost ? ["missing-path", "unreadable"] : []
        return problems.filter { !reportedElsewhere.contains("\($0.file):\($0.line)") }.compactMap { problem in
            var problem = problem
            if assumedKinds.contains(problem.kind) { problem.assumption = .paths }
            return problem.fact(of: node, origin: file, reader: reader)
        }
    }

    /// The problems that don't depend on how the server is started, each named after its file.
    func lineProblemFacts(onlyTypos: Bool) -> [ConfigProblemFact] {
        var incomplete = self
        incomplete.lines.isPartial = true
        let problems = (lines.problems + (incomplete.sentinel?.problems ?? [])).filter(\.concernsOnlyItsLine)
        return problems.filter { !onlyTypos || $0.nearest != nil && $0.flaw == .likelyMistake }.compactMap {
            $0.fact(of: NodeName($0.file), origin: $0.file, reader: reader)
        }
    }

    var recentDirectives: [RecentDirectiveFact] {
        guard !reader.isNewer else { return [] }
        return lines.lines.filter { !$0.isAssumed }.compactMap { line in
            DirectiveAge.of(line.directive.name).map { age in
                RecentDirectiveFact(
                    node: node,
                    origin: file,
                    file: line.file,
                    line: line.number,
                    name: line.directive.name,
                    redisSince: age.redis,
                    valkeySince: age.valkey
                )
            }
        }
    }

    /// Directives that accumulate instead of replacing one another.
    private static let additive: Set<String> = [
        "save", "loadmodule", "client-output-buffer-limit", "oom-score-adj-values", "module",
    ]

    /// The effective lines.
    ///
    /// Unknown directives are omitted: one may be a misspelt password.
    var configFacts: [ConfigFact] {
        var last: [String: Int] = [:]
        for (index, line) in lines.lines.enumerated() { last[line.name] = index }
        return lines.lines.enumerated().compactMap { index, line in
            let name = line.name
            guard let value = line.shownValue, KnownDirectives.contains(name),
                last[name] == index || Self.additive.contains(name)
            else { return nil }
            return ConfigFact(
                node: node,
                name: name,
                value: value,
                origin: file,
                file: line.file,
                line: line.number,
                shadowed: runningNode == nil ? nil : true
            )
        }
    }

    /// Passwords that are set, plus the two cluster passwords even if unset.
    func secretFacts(_ numbers: inout SecretOrdinals) -> [SecretFact] {
        guard isReadable else { return [] }
        var last: [String: ConfigLines.Line] = [:]
        // What looks like the setting of a module may be a password on a line of its own.
        for line in lines.lines where line.directive.value.secret != nil && !line.directive.name.contains(".") {
            last[line.name] = line
        }
        var facts = last.keys.sorted().compactMap { name -> SecretFact? in
            guard let line = last[name], let secret = line.directive.value.secret else { return nil }
            return SecretFact(
                node: node,
                name: name,
                isSet: !secret.isEmpty,
                valueNumber: line.hasUnknownSecret ? nil : numbers.ordinal(ofPassword: secret),
                origin: file,
                file: line.file,
                line: line.number
            )
        }
        // A missing file may hold the password. A Sentinel has no master to authenticate to.
        guard !isSentinel else { return facts }
        for name in ["masterauth", "requirepass"] where isComplete && last[name] == nil {
            facts.append(SecretFact(node: node, name: name, isSet: false, origin: file))
        }
        return facts
    }

    /// Required commands that rename-command removes.
    var missingCommands: [MissingCommandFact] {
        renamedCommands.filter(DetailQuery.requiredCommands.contains).map {
            MissingCommandFact(node: node, command: $0)
        }
    }

    /// The commands that rename-command renames or removes, in lower case.
    package var renamedCommands: [String] {
        lines.lines.filter { $0.directive.name == "rename-command" }.compactMap {
            $0.directive.value.secret?.reveal().split(separator: " ").first?.lowercased()
        }
    }

    /// The arguments of each line `sentinel OPTION …`, which may include passwords.
    func sentinelArguments(of option: String) -> [[String]] {
        all("sentinel").compactMap { line in
            let words = line.directive.value.secret?.reveal().split(separator: " ").map(String.init) ?? []
            return words.first?.lowercased() == option ? Array(words.dropFirst()) : nil
        }
    }

    var collection: CollectionFact {
        CollectionFact(node: node, collector: .configFile, failure: lines.failure)
    }
}

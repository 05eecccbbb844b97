import ClusterModel
package import Deployment
package import Examination
package import Facts
import Foundation
import Localization
package import Nodes
import RepairPlanning

/// Compares the contents of the datasets that replication IDs don't relate, and keeps the results of one run.
///
/// Only two results prove that a dataset contains another: its AOF continues the other AOF, or both have equal keys.
/// Different keys never show which dataset is newer, because the older one has more keys after deletions.
package actor DatasetComparer {
    /// Receives what the comparison is doing.
    package typealias Progress = @Sendable (String) -> Void

    /// The facts for the later scans of the run.
    package private(set) var results: [DatasetComparisonFact] = []

    /// What the comparisons that the last call has left out would need.
    package private(set) var unmetNeeds: [ComparisonNeed] = []

    private var permission = ComparisonPermission()
    private var offeredNeeds: Set<ComparisonNeed> = []

    /// - Parameter startsServers: false for a dry run.
    package init(startsServers: Bool) { permission.startsServers = startsServers }

    /// Asks once for each change of settings that a comparison needs, and returns whether any is permitted now.
    package func requestSettings(confirm: @Sendable ([ComparisonNeed]) -> Bool) -> Bool {
        let needs = unmetNeeds.filter { offeredNeeds.insert($0).inserted }
        guard !needs.isEmpty, confirm(needs) else { return false }
        for case .settings(let node, let names) in needs { permission.settings[node, default: []] += names }
        return true
    }

    /// Compares the datasets that the examination leaves open, and returns whether there are new results.
    package func compare(in examination: Examination, access: ClusterAccess, progress: @escaping Progress) async -> Bool
    {
        unmetNeeds = []
        let pairs = examination.deployment.copies.uncomparedPairs
        // A sync that the servers have agreed on does not wait, so its backup comes first.
        guard !pairs.isEmpty, !examination.needsUrgentBackup else { return false }
        let connections = RepairConnections(access: access, examination: examination)
        let earlierCount = results.count
        for shard in pairs.grouped(by: \.copy.master) {
            var reader = DatasetReader(
                connections: connections,
                examination: examination,
                permission: permission,
                progress: progress
            )
            for pair in shard where !Task.isCancelled {
                progress(Language.current.localized("comparing the data of \(pair.source.node) and \(pair.copy.node)"))
                switch await Self.compare(pair, in: examination, with: &reader) {
                case .compared(let facts): if !Task.isCancelled { results += facts }
                case .leftOut(let needs): unmetNeeds = (unmetNeeds + needs).withoutDuplicates
                }
            }
        }
        await connections.close()
        return results.count > earlierCount
    }

    private enum Outcome {
        /// One fact for each direction.
        case compared([DatasetComparisonFact])
        case leftOut([ComparisonNeed])
    }

    private static func compare(_ pair: DatasetPair, in examination: Examination, with reader: inout DatasetReader)
        async -> Outcome
    {
        var relation = await relation(of: pair, with: reader)
        if case .continued = relation {
            for dataset in [pair.source, pair.copy] where reader.needsTrialLoad(dataset) {
                if let need = await reader.unmetNeed(toRead: dataset) { return .leftOut([need]) }
                if (try? await reader.keys(of: dataset)) == nil { relation = .unrelated }
            }
        }
        if case .continued(let continuation) = relation, continuation.isProof {
            return .compared(facts(pair, by: continuation))
        }
        if case let needs = await reader.unmetNeeds(toRead: pair), !needs.isEmpty { return .leftOut(needs) }

        var forward = pair.fact(unprovedContainment(of: pair, in: examination))
        var backward = pair.reversed.fact(unprovedContainment(of: pair.reversed, in: examination))
        do {
            let sourceKeys = try await reader.keys(of: pair.source)
            let copyKeys = try await reader.keys(of: pair.copy)
            let difference = copyKeys.difference(from: sourceKeys, at: ServerClock.localTime)
            if difference.isEmpty {
                (forward, backward) = (pair.fact(.contained), pair.reversed.fact(.contained))
            } else if pair.isSuperseded, isUnexplained(difference.onlyInFirst, in: pair, of: examination) {
                forward = pair.fact(.lacking)
            }
            forward.add(difference)
            backward.add(difference.reversed)
            if difference.isEmpty { return .compared([forward, backward]) }
            if case .continued(let continuation) = relation {
                // Few commands may agree by chance, unless the datasets were equal at that point too.
                let longer = continuation.isInFirst ? pair.source : pair.copy
                let earlierKeys: KeyFingerprints?
                do {
                    earlierKeys = try await reader.keys(inAOFOf: longer, upTo: continuation.position)
                } catch let need as ComparisonNeed {
                    return .leftOut([need])
                } catch {
                    earlierKeys = nil
                }
                let shorterKeys = continuation.isInFirst ? copyKeys : sourceKeys
                if earlierKeys?.difference(from: shorterKeys, at: ServerClock.localTime).isEmpty == true {
                    return .compared(facts(pair, by: continuation))
                }
            }
        } catch {
            // A node begins to refuse reads when it notices an outage, which may have been just now.
            if case let needs = await reader.unmetNeeds(toRead: pair), !needs.isEmpty { return .leftOut(needs) }
            forward.problem = "\(error)"
            backward.problem = forward.problem
        }
        if case .forked(let onlyInSource, let onlyInCopy) = relation {
            forward.add(missingWrites: onlyInCopy)
            backward.add(missingWrites: onlyInSource)
        }
        return .compared([forward, backward])
    }

    /// The relation of the source's AOF to that of the copy.
    private static func relation(of pair: DatasetPair, with reader: DatasetReader) async -> AOFCommands.Relation {
        guard let copy = await reader.log(of: pair.copy), let source = await reader.log(of: pair.source) else {
            return .unrelated
        }
        let relation = AOFCommands.relation(of: source.commands, to: copy.commands)
        guard case .continued(let continuation) = relation else { return relation }
        // A dataset is contained only if its AOF has all of its writes.
        let isCopyContained = continuation.isInFirst
        let isSourceContained = !continuation.isInFirst || continuation.laterCommands == 0
        let isCurrent = (copy.isCurrent || !isCopyContained) && (source.isCurrent || !isSourceContained)
        return isCurrent ? relation : .unrelated
    }

    private static func facts(_ pair: DatasetPair, by continuation: AOFCommands.Continuation) -> [DatasetComparisonFact]
    {
        let underLonger = continuation.isInFirst ? pair : pair.reversed
        var underShorter = underLonger.reversed.fact(.contained)
        underShorter.add(missingWrites: continuation.laterCommands)
        return [underLonger.fact(.contained), underShorter]
    }

    /// What holds for datasets that differ: a promotion by an earlier repair does not settle what that repair left open.
    private static func unprovedContainment(of pair: DatasetPair, in examination: Examination) -> Containment {
        let wasLeftOpen = examination.backups.contains { $0.node == pair.copy.node && $0.original == .intact }
        return pair.isSuperseded && !wasLeftOpen ? .superseded : .unknown
    }

    /// Whether the source lacks more keys than it can have removed itself, and so has never received them.
    private static func isUnexplained(_ missingKeys: Int, in pair: DatasetPair, of examination: Examination) -> Bool {
        guard pair.hasUnbrokenCounters, let counters = examination.deployment.running(pair.source.node)?.keyRemovals
        else {
            return false
        }
        return !counters.explains(missingKeys)
    }
}

extension DatasetComparisonFact {
    fileprivate mutating func add(_ difference: KeyFingerprints.Difference) {
        missingKeys = difference.onlyInFirst
        extraKeys = difference.onlyInSecond
        differentKeys = difference.changed
    }

    fileprivate mutating func add(missingWrites count: Int) {
        guard count > 0 else { return }
        containment = Containment.lacking.rawValue
        missingWrites = count
    }
}

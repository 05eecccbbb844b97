import Examination
import Localization
import Nodes
import Samples

/// Ends a command whose targets have given nothing to report.
enum AnswerCheck {
    /// Exits with 69 or 77 if no node could be examined at all, with 130 if interrupted first.
    static func require(in examination: Examination) throws {
        try require(in: examination.sample, hasResult: examination.hasResult)
    }

    /// Throws if there is nothing to report, or if the seeds belong to two complete clusters with no member in common.
    static func require(in sample: LiveSample, hasResult: Bool) throws {
        if let (first, other) = sample.nodes.seedsOfSeparateClusters {
            throw CommandError(
                .usage,
                localized:
                    """
                    \(first.name) and \(other.name) belong to different clusters. Specify the nodes of one cluster at \
                    a time.
                    """
            )
        }
        if !hasResult { throw FailedTargets(nodes: sample.nodes, arguments: sample.commandLine).error }
    }
}

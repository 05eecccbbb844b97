package import ClusterModel
package import Localization

/// A key whose MIGRATE may block its source and its target for more than half of the node timeout.
package struct OversizedKey: Refusal, Equatable {
    /// A low estimate of how fast a key is serialized, sent and restored, in bytes of memory per second.
    private static let transferRate = 32.0 * 1024 * 1024

    private let source: NodeName
    private let bytes: Int
    private let neededNodeTimeout: Duration

    /// Nil if the key is small enough.
    package init?(bytes: Int, on source: NodeName, nodeTimeout: Duration) {
        self.source = source
        self.bytes = bytes
        neededNodeTimeout = .seconds(Double(bytes) / Self.transferRate) * 2
        guard neededNodeTimeout > nodeTimeout else { return nil }
    }

    package func text(in language: Language) -> String {
        language.localized(
            """
            \(source) has a key of about \(bytes >> 20) MiB, and could be failed over while MIGRATE blocks it. Raise \
            cluster-node-timeout to \(String((neededNodeTimeout.components.seconds + 1) * 1000)) with rcdoctor set first.
            """
        )
    }
}

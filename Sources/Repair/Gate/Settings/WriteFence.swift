import ClusterModel
package import Deployment

/// Temporary settings that make a master reject writes as soon as one of its replicas is promoted.
///
/// A pause expires if rcdoctor is killed during a Sentinel handover, and the old master would then acknowledge writes
/// that its demotion discards. So min-replicas-to-write is raised to the number of connected replicas. A higher number
/// would turn the short pause of every handover into NOREPLICAS errors.
///
/// Meanwhile the original values are stored on the server, so that any later run can recognize and remove the fence,
/// even after a Sentinel has saved it in the config file. They are stored in cluster-migration-barrier, which has no
/// effect outside a cluster. Its value has the form 177MMBBBBZ: MM is the original min-replicas-to-write, BBBB is the
/// original barrier, and Z is 1 if min-replicas-max-lag was 0. rules/sentinel/fence-left-behind.yaml reads the same form.
package struct WriteFence: Sendable, Hashable, Codable {
    package static let countSetting = "min-replicas-to-write"
    package static let lagSetting = "min-replicas-max-lag"
    package static let markerSetting = "cluster-migration-barrier"
    private static let markers = 1_770_000_000..<1_780_000_000
    private static let countLimit = 100
    private static let barrierLimit = 10_000
    /// The default of min-replicas-max-lag, in seconds.
    private static let defaultLag = 10

    private let originalCount: Int
    private let originalBarrier: Int
    /// A min-replicas-max-lag of 0 disables min-replicas-to-write.
    private let wasDisabled: Bool

    /// The fence for a master; nil if its settings can't be read, or don't fit into the marker.
    package init?(for master: Server) {
        guard let count = master.number(of: Self.countSetting), count < Self.countLimit,
            let lag = master.number(of: Self.lagSetting),
            let barrier = master.number(of: Self.markerSetting), barrier < Self.barrierLimit
        else { return nil }
        originalCount = count
        originalBarrier = barrier
        wasDisabled = lag == 0
    }

    /// The fence that a server has now; nil if there is none.
    package init?(on server: Server) {
        guard server.view == nil else { return nil }
        self.init(marker: server[Self.markerSetting])
    }

    /// Nil unless this value of cluster-migration-barrier is the marker of a fence.
    package init?(marker text: String?) {
        guard let marker = text.flatMap({ Int($0) }), Self.markers.contains(marker) else { return nil }
        let (numbers, flag) = (marker - Self.markers.lowerBound).quotientAndRemainder(dividingBy: 10)
        (originalCount, originalBarrier) = numbers.quotientAndRemainder(dividingBy: Self.barrierLimit)
        wasDisabled = flag == 1
    }

    private var marker: Int {
        let numbers = originalCount.times(Self.barrierLimit).plus(originalBarrier)
        return Self.markers.lowerBound.plus(numbers.times(10)).plus(wasDisabled ? 1 : 0)
    }

    /// The actions that raise the fence; the marker comes first, so that a fence is never left without it.
    package func installation(connectedReplicas: Int) -> [Action] {
        let count = Self.set(Self.countSetting, to: max(connectedReplicas, wasDisabled ? 0 : originalCount, 1))
        let lag = wasDisabled ? [Self.set(Self.lagSetting, to: Self.defaultLag)] : []
        return [Self.set(Self.markerSetting, to: marker), count] + lag
    }

    /// The actions that remove the fence; the marker goes last, so that an interrupted removal is recognized.
    package var removal: [Action] {
        let lag = wasDisabled ? [Self.set(Self.lagSetting, to: 0)] : []
        return lag + [
            Self.set(Self.countSetting, to: originalCount), Self.set(Self.markerSetting, to: originalBarrier),
        ]
    }

    private static func set(_ name: String, to value: Int) -> Action { .set(name, .text("\(value)")) }
}

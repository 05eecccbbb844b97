package import ClusterModel

/// Each Sentinel's own status.
package struct SentinelFact: Fact {
    static let filledBy: [CollectorName] = [.sentinel]

    /// Address of the Sentinel.
    package var node: NodeName
    /// ID by which the other Sentinels know it.
    package var id: AddressText?
    /// How many masters it monitors.
    package var masters: Int
    /// 1 while it only monitors (TILT mode), because its clock jumped or it was not running for a while.
    package var tilt: Bool?
    /// Seconds in TILT mode.
    package var tiltSeconds: Int?
    /// Notification and reconfiguration scripts now running.
    package var runningScripts: Int?
    /// Queued scripts, including retries of failed ones.
    package var queuedScripts: Int?
}

/// What can happen to a server, whether a log or a capture shows it.
package enum TimelineKind: String, Sendable, CaseIterable {
    case started, stopped, crashed
    /// The server became a replica, on command or automatically.
    case demoted
    case promoted
    /// A full sync began.
    case fullSync = "full-sync"
    /// A full or partial sync succeeded.
    case synced
    case linkLost = "link-lost"
    case loginRefused = "login-refused"
    case saveFailed = "save-failed"
    /// The first save that worked after one had failed.
    case saved
    /// A cluster node or a Sentinel marked the peer as down.
    case markedDown = "marked-down"
    case markedUp = "marked-up"
    case clusterDown = "cluster-down"
    case clusterUp = "cluster-up"
    case masterSwitched = "master-switched"
    /// A Sentinel logged its own ID.
    case sentinelID = "sentinel-id"
    /// A Sentinel discovered another Sentinel.
    case sentinelFound = "sentinel-found"
    case tilt
    /// A cluster node generated a new node ID.
    case newID = "new-id"
    /// Any other line of a log that is not known to be harmless.
    case failed
}

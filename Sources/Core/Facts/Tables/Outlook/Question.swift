/// A question that every scan of running nodes answers.
package enum Question: String, Sendable, CaseIterable, FactConvertible {
    /// Can a client on this host use every master now?
    case clients
    /// Would the deployment serve its clients after the failure of any one master?
    case failover
    /// Would the deployment serve its clients, with all keys, after the restart of any one server?
    case restart
}

/// Why the answer to a ``Question`` is no; of several obstacles, a report names the first in this order.
package enum OutlookObstacle: String, Sendable, CaseIterable, FactConvertible {
    case notServed = "not_served"
    case masterDown = "master_down"
    case noReplica = "no_replica"
    case noVotes = "no_votes"
    case hiddenReplica = "hidden_replica"
    case noCandidate = "no_candidate"
    case sentinelRefused = "sentinel_refused"
    case noRoute = "no_route"
    case dataNotLoaded = "data_not_loaded"
    case sharedFile = "shared_file"
    case cannotStart = "cannot_start"
    case addressChanges = "address_changes"
    case roleChanges = "role_changes"
    case lockedOut = "locked_out"
    case protectedMode = "protected_mode"
    case rejectsWrites = "rejects_writes"
    case evictsKeys = "evicts_keys"
    case tooManyClients = "too_many_clients"
    case linkRefused = "link_refused"
    case cannotSync = "cannot_sync"
    case noConnection = "no_connection"
    case noPersistence = "no_persistence"
}

/// Why the answer to a ``Question`` is not known; of several gaps, a report names the first in this order.
package enum OutlookGap: String, Sendable, CaseIterable, FactConvertible {
    case translated
    case container
    case unexamined
    case sentinelsUnexamined = "sentinels_unexamined"
    case noMaster = "no_master"
    case settingsDenied = "settings_denied"
    case usersDenied = "users_denied"
    case slotMapDenied = "slot_map_denied"
    case filesUnread = "files_unread"
    case filesDenied = "files_denied"
    case clientsFail = "clients_fail"
    case dependsOnClient = "depends_on_client"
    case notInSync = "not_in_sync"
    case undiscovered
    case votesUnknown = "votes_unknown"
    case unverifiedLine = "unverified_line"
    case binaryReplaced = "binary_replaced"
    case commandLine = "command_line"
    case relativeDirectory = "relative_directory"
    case renamedCommand = "renamed_command"
    case untestedSetting = "untested_setting"
    case differentUser = "different_user"
    case credentialsUnknown = "credentials_unknown"
    case connectionUntested = "connection_untested"
    case newerFormat = "newer_format"
}

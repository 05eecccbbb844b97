package import ClusterModel
package import Localization

/// A way in which a server would keep keys less well than their holder, or would serve other clients.
package struct ReceiverDifference: Refusal, Hashable {
    package enum Kind: Hashable {
        /// The ACL user is missing, or has other passwords or fewer permissions.
        case otherUser(String)
        /// The users can't be listed, and the logins show that the servers require different passwords.
        case otherPassword
        case turnsClientsAway(setting: String)
        /// The ACL user reaches keys with a password or a pattern that the holder does not accept.
        case exposingUser(String)
        case missingModules([String])
        case otherLibrary(String)
        case stopsEvicting
        case startsEvicting
        case noAOF
        /// The config file has another value, so a restart would not load the file that the server writes.
        case otherFileAfterRestart(setting: String)
        case noRDB
    }

    package struct Setting: Hashable {
        package let name: String
        package let value: String

        package var needsRestart: Bool { SettingRestriction(of: name) == .needsRestart }
    }

    package let kind: Kind
    package let holder: NodeName
    package let receiver: NodeName
    /// The values that would remove the difference.
    package var settings: [Setting] = []

    /// Whether no consent covers the difference: the operator may accept a risk to the keys, but not a broken service.
    var isRefused: Bool {
        switch kind {
        case .otherUser, .otherPassword, .turnsClientsAway, .exposingUser, .missingModules, .otherLibrary,
            .stopsEvicting:
            true
        case .startsEvicting, .noAOF, .otherFileAfterRestart, .noRDB: false
        }
    }

    package func text(in language: Language) -> String {
        switch kind {
        case .otherUser(let user):
            language.localized(
                """
                The ACL user \"\(user)\" of \(holder) is missing or different on \(receiver), so clients of that user \
                could be refused there.
                """
            )
        case .otherPassword:
            language.localized(
                "\(receiver) does not require the same password as \(holder). Give both the same requirepass."
            )
        case .turnsClientsAway(let setting):
            language.localized("With its value of \(setting), \(receiver) would refuse clients that \(holder) serves.")
        case .exposingUser(let user):
            language.localized(
                """
                \(receiver) would expose the keys of \(holder), because its ACL user \"\(user)\" accepts clients that \
                \(holder) rejects.
                """
            )
        case .missingModules(let names):
            language.localized(
                """
                \(receiver) lacks these modules of \(holder): \(language.names(names)). Add them to its config file \
                with loadmodule, and restart that server.
                """
            )
        case .otherLibrary(let name):
            language.localized(
                """
                The function library \"\(name)\" has other code on \(receiver) than on \(holder). Compare both with \
                FUNCTION LIST WITHCODE, and load the right one with FUNCTION LOAD REPLACE.
                """
            )
        case .stopsEvicting:
            language.localized(
                """
                \(holder) evicts keys that \(receiver) would not evict, so \(receiver) would run out of memory and \
                reject writes.
                """
            )
        case .startsEvicting:
            language.localized("At its maxmemory, \(receiver) would evict keys that \(holder) never evicts.")
        case .noAOF:
            language.localized("\(receiver) writes no AOF, unlike \(holder), so a restart would lose writes.")
        case .otherFileAfterRestart(let setting):
            language.localized(
                "The config file of \(receiver) has another value of \(setting), so a restart would lose writes."
            )
        case .noRDB:
            language.localized("\(receiver) does not save its keys as \(holder) does, so a restart would lose them.")
        }
    }
}

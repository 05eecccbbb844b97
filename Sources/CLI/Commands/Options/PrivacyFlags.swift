import ArgumentParser

/// Which user data a snapshot may contain.
struct PrivacyFlags: ParsableArguments {
    @Flag(help: "Store names of keys and clients, too.")
    var includeUserData = false

    @Flag(help: "Replace hosts, addresses, ids, users and paths in all files that are written.")
    var anonymize = false
}

import ArgumentParser

/// Which user data a snapshot may contain.
struct PrivacyFlags: ParsableArguments {
    @Flag(help: "Also store key names and client names.")
    var includeUserData = false

    @Flag(help: "Anonymize hosts, addresses, IDs, users and paths in all output files.")
    var anonymize = false
}

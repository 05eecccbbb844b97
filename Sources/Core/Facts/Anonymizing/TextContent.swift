import ClusterModel

/// Text that no user chooses, such as a state, a command name, a time or slot ranges.
package typealias PublicText = String
/// Hosts, addresses, node IDs or replication IDs, separated by spaces.
package typealias AddressText = String
/// The path of a file or device, optionally with `:LINE`.
package typealias PathText = String
/// The name of an ACL user or a system user.
package typealias UserNameText = String
/// ACL rules, which may contain patterns of keys and channels.
package typealias PatternText = String
/// The value of the setting or INFO field that the column `name` or `field` names.
package typealias ValueText = String
/// A log line, an error or other prose, which may mention any name.
package typealias MessageText = String

/// What a text column holds, which decides how the column is anonymized.
///
/// A fact declares the content with the type of the property, usually one of the aliases above.
enum TextContent: Sendable, CaseIterable {
    case `public`, address, path, userName, pattern, value, message
    /// A name, or any text without a declaration; the entire text is replaced.
    case opaque

    static func of(_: NodeName.Type) -> Self { .address }
    /// The cases of an enumeration are part of the source code.
    static func of(_: (some RawRepresentable<String>).Type) -> Self { .public }
    static func of<Value>(_: Value.Type) -> Self { .opaque }
}

package import ClusterModel
package import GRDB

extension Role: FactConvertible {}

extension Row {
    /// The column `role`; nil if the value is NULL, or is not a role because the snapshot is damaged.
    package var role: Role? { Role(reported: self["role"] as String?) }
}

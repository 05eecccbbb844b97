package import ClusterModel

/// The target version of `rcdoctor upgrade --to`: one row, and none in other scans.
package struct UpgradeFact: Fact {
    static let columnNames: ColumnNames = [\.versionNumber: "version_num"]

    /// redis or valkey.
    package var flavour: String
    /// Version as a sortable number: 9.1.2 is 90102, and 9.1 is 90199, its newest release.
    package var versionNumber: Int
    /// Display name, for example Valkey 9.1.
    package var name: String
    /// Version of the RDB files that it writes, which is the newest that it reads.
    package var rdbVersion: Int?
}

extension UpgradeFact {
    package init(_ target: UpgradeTarget) {
        self.init(
            flavour: target.version.flavour.rawValue,
            versionNumber: target.version.number,
            name: target.description,
            rdbVersion: target.version.rdbVersion
        )
    }
}

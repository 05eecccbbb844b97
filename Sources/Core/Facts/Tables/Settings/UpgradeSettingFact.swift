package import ClusterModel

/// A setting or ACL rule that the version of `rcdoctor upgrade --to` does not support.
package struct UpgradeSettingFact: Fact {
    /// Address of the node.
    package var node: NodeName
    /// Directive, under its modern name; or an ACL rule, such as db=1 or +hexpire.
    package var name: String
    /// File that sets it; NULL if no config file of the node could be read, and the node only reports that it has the
    /// setting.
    package var file: String?
    /// Line in that file.
    package var line: Int?
    /// The ACL user that has the unsupported rule; NULL for a directive.
    package var user: String?
}

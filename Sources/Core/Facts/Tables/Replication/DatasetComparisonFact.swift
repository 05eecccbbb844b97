package import ClusterModel

/// What `fix` has found by comparing the contents of two datasets that replication IDs don't relate; one row for each
/// direction.
package struct DatasetComparisonFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node whose dataset a sync would overwrite.
    package var node: NodeName
    /// Identifies the state of that dataset; the row no longer applies once the dataset has changed.
    package var version: AddressText
    /// Address of the node whose dataset would replace it.
    package var source: NodeName
    /// The run ID of that node, or the version of its data files.
    package var sourceVersion: AddressText
    /// Whether the source has all of this data; same values as copy.in_master.
    package var containment: PublicText
    /// Commands at the end of the node's AOF that the AOF of the source lacks; NULL if the AOFs don't show that.
    package var missingWrites: Int?
    /// Keys and function libraries that only the node has; NULL if the keys were not compared.
    package var missingKeys: Int?
    /// Keys and function libraries that only the source has.
    package var extraKeys: Int?
    /// Keys and function libraries whose value or expiration time differs.
    package var differentKeys: Int?
    /// Why the keys could not be compared.
    package var problem: MessageText?
}

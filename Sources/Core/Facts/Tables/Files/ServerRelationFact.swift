/// What config files and deployments state about how their servers belong together.
///
/// Servers are related if they have rows with the same relation and source. Any other relation is an assumption.
package struct ServerRelationFact: Fact {
    /// The server, as in config_file.
    package var file: PathText
    /// same_cluster (also a master with its replicas and Sentinels); same_host (at the same time); or address, for an
    /// address that other files use and that is only assumed to be this server's.
    package var relation: PublicText
    /// A file that states the relation, or the assumed address.
    package var source: PathText
}

/// A cluster administration tool, as found on an examined host.
package struct ToolFact: Fact {
    static let filledBy: [CollectorName] = [.tools]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Name of the host.
    package var host: AddressText
    /// redis-server, redis-cli, valkey-server, valkey-cli, redis-trib.rb, ruby, gem redis, ruby openssl, ruby zlib;
    /// apt-get, dnf, yum, apk, pacman or zypper only if installed.
    package var name: PublicText
    /// Where it was found; NULL if it was not.
    package var path: PathText?
    /// Version that it reports.
    package var version: PublicText?
    /// Version as a sortable number: 7.0.15 is 70015.
    package var versionNum: Int?
    /// 1 if it ran, 0 if it failed, NULL if it was not tried.
    package var works: Bool?
    /// Why it failed or was not run.
    package var detail: MessageText?
}

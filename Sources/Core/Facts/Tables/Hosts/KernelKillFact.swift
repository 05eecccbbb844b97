package import ClusterModel

/// A process that was OOM-killed, according to the kernel log.
package struct KernelKillFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.executable: "program",
    ]

    /// Name of the host.
    package var host: AddressText
    /// Process ID.
    package var pid: Int
    /// Name of the process.
    package var executable: PathText
    /// Address of the killed node; NULL for another process, or if unknown.
    package var node: NodeName?
    /// How long ago, if the line has a timestamp.
    package var ageSeconds: Int?
    /// Source of the line: dmesg or a file.
    package var source: PathText
    /// The kernel message.
    package var text: MessageText
}

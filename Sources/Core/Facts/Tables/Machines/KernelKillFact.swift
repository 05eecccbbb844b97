/// A process that was OOM-killed, according to the kernel log.
package struct KernelKillFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Host name of the machine.
    package var machine: String
    /// Process id.
    package var pid: Int
    /// Name of the program.
    package var program: String
    /// Address of the killed node; NULL for another process, or if unknown.
    package var node: String?
    /// How long ago, if the line says.
    package var ageSeconds: Int?
    /// Source of the line: dmesg or a file.
    package var source: String
    /// The kernel message.
    package var text: String
}

/// A systemd unit that starts a server with a config file.
package struct SupervisorFact: Fact {
    static let filledBy: [CollectorName] = [.tools]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.executable: "program",
    ]

    /// Name of the host.
    package var host: String
    /// Path of the unit.
    package var source: String
    /// Path of the config file in its ExecStart.
    package var config: String
    /// Executable in its ExecStart.
    package var executable: String?
    /// Its Type; simple if it names none.
    package var type: String
    /// Value of --daemonize in ExecStart, NULL if it is not there.
    package var daemonize: String?
    /// Value of --supervised in ExecStart, NULL if it is not there.
    package var supervised: String?
    /// Its User; NULL for root.
    package var user: String?
    /// Config file that the unit itself names, where a drop-in makes it start with another one.
    package var ownConfig: String?
    /// Path of that drop-in.
    package var dropIn: String?
}

/// A systemd unit that starts a server with a config file.
package struct SupervisorFact: Fact {
    static let filledBy: [CollectorName] = [.tools]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.executable: "program",
    ]

    /// Name of the host.
    package var host: AddressText
    /// Path of the unit.
    package var source: PathText
    /// Path of the config file in its ExecStart.
    package var config: PathText
    /// Executable in its ExecStart.
    package var executable: PathText?
    /// Its Type; simple if it names none.
    package var type: PublicText
    /// Value of --daemonize in ExecStart, NULL if it is not there.
    package var daemonize: PublicText?
    /// Value of --supervised in ExecStart, NULL if it is not there.
    package var supervised: PublicText?
    /// Its User; NULL for root.
    package var user: UserNameText?
    /// Config file that the unit itself names, where a drop-in makes it start with another one.
    package var ownConfig: PathText?
    /// Path of that drop-in.
    package var dropIn: PathText?
}

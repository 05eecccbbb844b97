/// Why a server is not examined.
package struct Omission: Sendable {
    /// What the start of the server depends on.
    package enum Cause: String, Sendable {
        case condition = "a condition"
        case function = "a function"
        case loop = "a loop without a literal list"
        case value = "a value that is not constant"
        case directory = "a working directory that is not constant"
        case otherCommand = "a command that is not interpreted"
        case changedFile = "a config file that a script writes"
    }

    package let cause: Cause
    /// The command that starts the server or writes its config file.
    package let place: SourcePlace

    package init(_ cause: Cause, at place: SourcePlace) {
        self.cause = cause
        self.place = place
    }
}

/// A file or directory that a command needs is missing or invalid; the command exits with 66.
package struct InputError: Error, CustomStringConvertible {
    /// Names the file, what is wrong with it, and what to do.
    package let description: String

    package init(_ description: String) { self.description = description }
}

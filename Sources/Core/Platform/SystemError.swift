import Glibc

/// A failed system call; it prints as the system's message.
package struct SystemError: Error, CustomStringConvertible {
    /// The value of `errno`.
    package let code: Int32

    package init(_ code: Int32) { self.code = code }

    package var description: String { String(cString: strerror(code)) }
}

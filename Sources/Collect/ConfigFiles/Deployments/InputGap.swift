package import Facts

/// A file, or a part of a file, that could not be examined.
package struct InputGap: Sendable {
    /// A clause that follows the file's name in a report.
    package let reason: String
    /// Nil if the user has to correct the file.
    package let remedy: InputRemedy?

    package init(_ reason: String, remedy: InputRemedy?) {
        self.reason = reason
        self.remedy = remedy
    }
}

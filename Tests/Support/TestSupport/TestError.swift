/// Why a helper of the tests could not do its work.
package struct TestError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) {
        self.description = description
    }
}

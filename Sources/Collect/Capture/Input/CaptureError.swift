/// Why a capture can't be read, in whole or in part.
package struct CaptureError: Error, Sendable, Hashable, CustomStringConvertible {
    package enum Kind: Sendable, Hashable {
        case unopenable, empty, noCapture, cut, damaged, unsupported, filter
    }

    package let kind: Kind
    /// Names the file, what is wrong and what to do.
    package let description: String

    package init(_ kind: Kind, description: String) {
        self.kind = kind
        self.description = description
    }
}

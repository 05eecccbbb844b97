/// A duration that plans and journals store as a whole number of milliseconds.
@propertyWrapper package struct EncodedAsMilliseconds: Sendable, Hashable, Codable {
    package let wrappedValue: Duration

    package init(wrappedValue: Duration) {
        self.wrappedValue = wrappedValue
    }

    package init(from decoder: any Decoder) throws {
        wrappedValue = .milliseconds(try Int(from: decoder))
    }

    package func encode(to encoder: any Encoder) throws {
        try Int(clamping: wrappedValue.attoseconds / Duration.milliseconds(1).attoseconds).encode(to: encoder)
    }
}

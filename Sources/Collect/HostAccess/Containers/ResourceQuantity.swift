/// Amounts as Kubernetes writes them, such as `128Mi` or `100m`.
package enum ResourceQuantity {
    /// Bytes or CPUs; nil for any other text.
    package static func value(_ text: String) -> Double? {
        let digits = text.prefix { $0.isNumber || $0 == "." }
        let factors: [Substring: Double] = [
            "": 1, "m": 1e-3, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "Ki": 0x1p10, "Mi": 0x1p20, "Gi": 0x1p30,
            "Ti": 0x1p40,
        ]
        guard let number = Double(digits), let factor = factors[text.dropFirst(digits.count)] else { return nil }
        return number * factor < 1e16 ? number * factor : nil
    }
}

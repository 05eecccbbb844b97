/// Amounts as container platforms write them, such as `128Mi` or `100m`.
package enum ResourceQuantity {
    /// Bytes or CPUs in the notation of Kubernetes; nil for any other text.
    package static func value(_ text: String) -> Double? {
        let digits = text.prefix { $0.isNumber || $0 == "." }
        let factors: [Substring: Double] = [
            "": 1, "m": 1e-3, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "Ki": 0x1p10, "Mi": 0x1p20, "Gi": 0x1p30,
            "Ti": 0x1p40,
        ]
        guard let number = Double(digits), let factor = factors[text.dropFirst(digits.count)] else { return nil }
        return number * factor < 1e16 ? number * factor : nil
    }

    /// Bytes in the notation of Docker, such as `512m` or `1.5gb`, where each unit is a power of 1024.
    package static func dockerBytes(_ text: String) -> Double? {
        let digits = text.prefix { $0.isNumber || $0 == "." }
        let unit = text.dropFirst(digits.count).trimmingPrefix(" ").prefix(1).lowercased()
        let factors: [String: Double] = ["": 1, "b": 1, "k": 0x1p10, "m": 0x1p20, "g": 0x1p30, "t": 0x1p40]
        guard let number = Double(digits), let factor = factors[unit] else { return nil }
        return number * factor
    }
}

/// The compression of strings in RDB files.
///
/// Source: `lzf_d.c`.
enum LZF {
    /// Three bytes of input stand for at most 264.
    static let maxRatio = 88

    /// Replaces `output` with the first `count` bytes of the original; false if the input is invalid or too short.
    static func expand(_ input: UnsafeRawBufferPointer, count: Int, into output: inout [UInt8]) -> Bool {
        output.removeAll(keepingCapacity: true)
        var index = 0
        while output.count < count {
            guard index + 1 < input.count else { return false }
            let control = Int(input[index])
            index += 1
            if control < 32 {
                let length = min(control + 1, count - output.count)
                guard index + length <= input.count else { return false }
                output.append(contentsOf: UnsafeRawBufferPointer(rebasing: input[index..<index + length]))
                index += length
                continue
            }
            var length = control >> 5 + 2
            if length == 9 {
                length += Int(input[index])
                index += 1
            }
            guard index < input.count else { return false }
            let distance = (control & 31) << 8 + Int(input[index]) + 1
            index += 1
            guard distance <= output.count else { return false }
            for _ in 0..<min(length, count - output.count) { output.append(output[output.count - distance]) }
        }
        return true
    }
}

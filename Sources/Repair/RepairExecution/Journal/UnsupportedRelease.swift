import Foundation

/// A release of rcdoctor before 1.3, whose plans and journals can't be read.
struct UnsupportedRelease {
    private struct Header: Decodable {
        let tool: String
    }

    /// Such as `1.2.0`.
    let version: String

    /// Returns nil unless the JSON, which is a plan or the first line of a journal, names such a release.
    init?(json: Data) {
        guard let header = try? JSONDecoder().decode(Header.self, from: json),
            ["0.", "1.0.", "1.1.", "1.2."].contains(where: header.tool.hasPrefix)
        else { return nil }
        version = header.tool
    }
}

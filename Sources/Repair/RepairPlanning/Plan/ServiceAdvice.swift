/// Advice for servers that a cloud service runs: CONFIG SET becomes a setting of the service.
enum ServiceAdvice {
    static func adapted(_ text: String, to service: String) -> String {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).compactMap { line -> String? in
            guard line.hasPrefix("  ") || line.hasPrefix("on ") else {
                return line.replacing("CONFIG SET ", with: "set ").description
            }
            if line.contains("CONFIG REWRITE") { return nil }
            guard let command = line.firstRange(of: "CONFIG SET ") else { return String(line) }
            let setting = line[command.upperBound...]
            // A service derives the limit from the size of the node.
            return
                "  in the settings of \(service): \(setting.hasPrefix("maxmemory ") ? "a larger node size" : setting)"
        }
        return lines.joined(separator: "\n")
    }
}

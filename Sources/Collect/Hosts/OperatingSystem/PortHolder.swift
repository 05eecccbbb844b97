import Platform

/// The process that occupies a port needed by a stopped server.
struct PortHolder {
    let port: Int
    let executable: String
    let pid: Int
    /// The remote address if the port belongs to a connection, which can get any free port; nil for a listener.
    let peer: String?

    /// `LISTEN 0 5 0.0.0.0:7000 0.0.0.0:* users:(("python3",pid=22,fd=3))`.
    init?(of ports: [Int], files: FileTree) {
        let filter = ports.flatMap { ["or", "sport", "=", ":\($0)"] }.dropFirst()
        for line in (files.output(of: "ss", arguments: ["-Htanp"] + filter) ?? "").split(separator: "\n") {
            let fields = line.split(whereSeparator: \.isWhitespace)
            guard fields.count > 5, let port = fields[3].split(separator: ":").last.flatMap({ Int($0) }) else {
                continue
            }
            let owner = fields[5...].joined(separator: " ").split(separator: "\"", omittingEmptySubsequences: false)
            guard owner.count > 2, let pid = Int(owner[2].drop { !$0.isNumber }.prefix(while: \.isNumber)) else {
                continue
            }
            self.port = port
            executable = String(owner[1])
            self.pid = pid
            peer = fields[0] == "LISTEN" ? nil : String(fields[4])
            return
        }
        return nil
    }
}

import ClusterModel

/// The server containers in the output of `kubectl describe pod`.
package struct PodDescription: Sendable {
    package struct Container: Sendable {
        package let pod: String
        package let namespace: String
        package let name: String
        package fileprivate(set) var restarts = 0
        /// Why it last ended, else why it waits.
        package fileprivate(set) var reason: String?
        package fileprivate(set) var exitCode: Int?
        /// running, waiting or terminated.
        package fileprivate(set) var state: String?
        /// As it is written, such as 128Mi.
        package fileprivate(set) var memoryLimit: String?
    }

    package private(set) var containers: [Container] = []
    private var pod: String?
    private var namespace = "default"
    /// The last line that was only a name and a colon.
    private var title: String?
    private var isInServer = false

    /// False if the line is none of the fields that are read.
    mutating func consume(_ line: PastedLine) -> Bool {
        guard let colon = line.text.firstIndex(of: ":") else { return false }
        let field = line.text[..<colon]
        let value = line.tokens.last.flatMap(Endpoint.plainHost)
        if field == "Name", line.tokens.count == 2 {
            pod = value
            isInServer = false
        } else if pod != nil, line.tokens.count == 1 {
            title = Endpoint.plainHost(field)
        } else if field == "Namespace" {
            namespace = value ?? namespace
        } else if field == "Image", let pod, let title, containers.count < 1000 {
            let image = line.text.split(separator: "/").last ?? ""
            isInServer = (image.contains("redis") || image.contains("valkey")) && !image.contains("exporter")
            if isInServer { containers.append(Container(pod: pod, namespace: namespace, name: title)) }
        } else if isInServer, let last = containers.indices.last {
            switch field {
            case "Reason": containers[last].reason = value
            case "State": containers[last].state = value?.lowercased()
            case "memory" where title == "Limits": containers[last].memoryLimit = value
            case "Exit Code": containers[last].exitCode = value.flatMap { Int($0) }
            case "Restart Count": containers[last].restarts = value.flatMap { Int($0) } ?? 0
            default: return false
            }
            return true
        }
        return false
    }
}

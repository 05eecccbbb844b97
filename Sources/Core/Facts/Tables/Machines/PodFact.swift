/// The pod of a node, according to Kubernetes.
package struct PodFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: String
    /// Name of the pod.
    package var pod: String
    /// Its namespace.
    package var namespace: String
    /// Machine that it runs on.
    package var machine: String?
    /// Container with the server.
    package var container: String
    /// Restart count of that container.
    package var restarts: Int
    /// Why it last terminated, or is waiting: OOMKilled, Error, Completed, CrashLoopBackOff and so on.
    package var reason: String?
    /// Its last exit code.
    package var exitCode: Int?
    /// Seconds since then.
    package var ageSeconds: Int?
}

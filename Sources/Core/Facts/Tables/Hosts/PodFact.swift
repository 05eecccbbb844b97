package import ClusterModel

/// The pod of a node according to Kubernetes, or its container according to Docker.
package struct PodFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.cpuLimit: "processor_limit",
    ]

    /// Address of the node; the name and port of a container that has none, and is not a known member.
    package var node: NodeName
    /// Name of the pod or the Docker container.
    package var pod: AddressText
    /// Its namespace or Compose project; empty for a container without a project.
    package var namespace: AddressText
    /// Host that it runs on.
    package var host: AddressText?
    /// Container with the server.
    package var container: MessageText
    /// Restart count of that container.
    package var restarts: Int
    /// Why it last terminated, or is waiting: OOMKilled, Error, Completed, CrashLoopBackOff and so on.
    package var reason: PublicText?
    /// Its last exit code.
    package var exitCode: Int?
    /// Seconds since then.
    package var ageSeconds: Int?
    /// kubernetes or docker; NULL if the row is from pasted text, which may show only some of the pods.
    package var platform: PublicText?
    /// running, paused, waiting (the platform keeps trying to start it) or exited.
    package var state: PublicText?
    /// 1 if it is ready, or its health check passes.
    package var ready: Bool?
    /// Why it does not run: CrashLoopBackOff, ImagePullBackOff, Unschedulable, FailedMount and so on.
    package var waiting: PublicText?
    /// The platform's explanation of that.
    package var detail: MessageText?
    /// Memory limit of the container, bytes.
    package var memoryLimit: Int?
    /// CPU limit of the container, percent of one CPU.
    package var cpuLimit: Int?
    /// The probe that has failed: liveness, startup, readiness, or health for Docker's check.
    package var probe: PublicText?
    /// What that probe printed.
    package var probeText: MessageText?
    /// Seconds since it last failed.
    package var probeAgeSeconds: Int?
    /// How often the container was killed for a failed probe, as far as events are kept.
    package var probeKills: Int?
    /// Name of its StatefulSet, Deployment or compose service.
    package var workload: AddressText?
    /// Desired number of pods in the workload.
    package var wantedPods: Int?
    /// Pods of the workload that are ready.
    package var readyPods: Int?
    /// Volume claims left by pods beyond the desired number.
    package var spareClaims: Int?
    /// Names of the settings in the server's arguments, separated by spaces; NULL if a script starts it.
    package var arguments: PublicText?
}

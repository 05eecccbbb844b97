/// The fields that rcdoctor reads from `kubectl get -o json` for pods, Services, workloads, claims and events.
///
/// One type for all kinds, since one list holds them all. Source: the reference of the Kubernetes API, 1.34.
struct KubernetesObject: Decodable {
    struct List: Decodable {
        let items: [KubernetesObject]
    }

    struct Metadata: Decodable {
        let name: String
        let namespace, uid, deletionTimestamp: String?
        let labels, annotations: [String: String]?
        let ownerReferences: [Reference]?
    }

    struct Reference: Decodable {
        let kind, name, key, uid, fieldPath: String?
    }

    struct Spec: Decodable {
        struct Ordinals: Decodable { let start: Int? }

        let nodeName, hostname, subdomain, clusterIP: String?
        let containers, initContainers: [Container]?
        let volumes: [Volume]?
        let replicas: Int?
        let ordinals: Ordinals?
        let hostNetwork, publishNotReadyAddresses: Bool?
        let clusterIPs, externalIPs: [String]?
        let ports: [ServicePort]?
        let selector: Selector?
    }

    struct ServicePort: Decodable {
        /// The number or the name of a port of the pod.
        struct Target: Decodable {
            let text: String

            init(from decoder: any Decoder) throws {
                text = try (try? String(from: decoder)) ?? "\(Int(from: decoder))"
            }
        }

        let port: Int
        let nodePort: Int?
        let targetPort: Target?
    }

    /// The labels that a Service selects; none for the selector of a workload, which has another form.
    struct Selector: Decodable {
        let labels: [String: String]

        init(from decoder: any Decoder) { labels = (try? [String: String](from: decoder)) ?? [:] }
    }

    struct Container: Decodable {
        struct Port: Decodable {
            let name: String?
            let containerPort: Int
        }

        struct Resources: Decodable { let limits: [String: String]? }
        struct VariableSource: Decodable { let secretRef, configMapRef, secretKeyRef, configMapKeyRef: Reference? }

        struct Variable: Decodable {
            let name: String
            let value: String?
            let valueFrom: VariableSource?
        }

        struct Mount: Decodable {
            let name, mountPath: String
            let subPath: String?
            let readOnly: Bool?
        }

        let name: String
        let image: String?
        let command, args: [String]?
        let ports: [Port]?
        let env: [Variable]?
        let envFrom: [VariableSource]?
        let resources: Resources?
        let volumeMounts: [Mount]?
    }

    struct Volume: Decodable {
        struct Item: Decodable { let key, path: String }

        struct Source: Decodable {
            let name, secretName, claimName: String?
            let items: [Item]?
        }

        let name: String
        let configMap, secret, persistentVolumeClaim, hostPath: Source?
    }

    struct Status: Decodable {
        struct Address: Decodable { let ip: String }
        struct Condition: Decodable { let type, status, reason, message: String? }
        struct Ingress: Decodable { let ip, hostname: String? }
        struct LoadBalancer: Decodable { let ingress: [Ingress]? }

        let phase, podIP, hostIP, reason, message, startTime: String?
        let loadBalancer: LoadBalancer?
        let podIPs: [Address]?
        let conditions: [Condition]?
        let containerStatuses, initContainerStatuses: [ContainerStatus]?
        let readyReplicas: Int?
    }

    struct ContainerStatus: Decodable {
        struct State: Decodable { let waiting, running, terminated: Detail? }

        struct Detail: Decodable {
            let reason, message, finishedAt: String?
            let exitCode: Int?
        }

        let name: String
        let restartCount: Int?
        let ready: Bool?
        let state, lastState: State?
    }

    let kind: String?
    let metadata: Metadata
    let spec: Spec?
    let status: Status?

    // Fields of events.
    let involvedObject: Reference?
    let type, reason, message, lastTimestamp, eventTime: String?
    let count: Int?
}

package import ClusterModel

/// Names of nodes by each address that is known to lead to them.
package struct NodeNames {
    private let names: [Endpoint: NodeName]

    package init(_ sample: LiveSample) {
        names = Dictionary(sample.aliases.map { ($0.address, $0.node) }) { first, _ in first }
    }

    package func name(of advertised: Endpoint, by speaker: NodeSample) -> NodeName {
        let endpoint = advertised.advertised(by: speaker.endpoint)
        return names[endpoint] ?? NodeName(endpoint)
    }
}

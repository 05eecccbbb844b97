title: A node announces a Kubernetes Service that does not route to the node
severity: error
basis: observation
client_effect: wrong_address
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  SELECT s.node AS node, s.address AS address, s.service_name AS service, s.fault AS fault, p.namespace AS namespace,
    MIN(port_of(s.address)) AS port, IIF(s.fault = 'no_service', 'gone', NULL) AS "case"
  FROM pod_service AS s
  JOIN pod AS p ON p.node = s.node
  -- A pod on the host's network announces its own address, which a LoadBalancer Service may list too.
  WHERE host_of(s.address) <> host_of(s.node) AND (s.fault IN ('no_pod', 'other_pods', 'no_port')
    -- A Service can look broken just because it is in another namespace or its pod is still starting.
    -- Report such a Service only if other nodes fail to connect to the pod.
    OR s.fault IS NOT NULL
      AND s.node IN (SELECT c.target FROM broken_connection AS c WHERE c.origin <> 'rcdoctor' AND c.layer = 'packets'))
  GROUP BY s.node
message: "{node:node} is unreachable at its announced address {address}"
cause: the Service "{service}" {fault}
impact: "Clients and other nodes can't open new connections to the node. Existing connections keep working."
words:
  fault:
    no_pod: selects no pod
    other_pods: selects other pods
    no_port: does not forward that port to the server
    not_ready: excludes the pod because it is not ready
explain: |
  A Service for each pod gives a node an address that survives a restart. It must select that pod alone, forward the
  client port and the bus port, and do so before the pod is ready: an unreachable node may never become ready.
  A port-forward bypasses the Service, so the node still responds to rcdoctor.
breaks: [address]
explains: [network/announce-ip-wrong, network/hostname-unresolvable]
evidence:
  - { node: node, config: cluster-announce-ip }
falsepositives:
  - "Neither clients nor other nodes use the announced address."
references: ["https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/"]
fix:
  - advice:
      - text: Change the selector of the Service so that it matches only this pod.
        if: fault = no_pod other_pods
        kubectl: get service {service} -o yaml
      - text: Make the Service forward port {port} to the server.
        if: fault = no_port
        kubectl: get service {service} -o yaml
      - text: Set publishNotReadyAddresses to true in the Service.
        if: fault = not_ready
        kubectl: get service {service} -o yaml
cases:
  gone:
    cause: "no Service in its namespace has that address"
    fix:
      - advice:
          - text: Recreate the Service with the announced address as its clusterIP. If the Service already exists with a
              new address, make the node announce the new address instead.
            kubectl: get services

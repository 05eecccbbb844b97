# This file lists the causes of failed connection attempts and lost connections.

seed-down:
  title:
    en: The seed address refuses connections
    zh: 种子地址拒绝连接
  confirmed_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result = 'refused' AND (r.node = :node OR :address IS NULL AND (SELECT
          u.targets || ' ' FROM run AS u) LIKE r.endpoint || ':' || r.port || ' %' OR NOT EXISTS (SELECT 1 FROM
          client_route AS o WHERE o.source = 'seed' AND o.result = 'ok'))
      source: "connect to {node}"
      text: "{detail}"
  suggested_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result = 'refused'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node, CAST(MAX(ms) AS INTEGER) AS ms
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(NOT is_connect_failure(result), 0))
      source: "connect to {node}"
      text: the port accepts connections
  check:
    - text: Check whether the server is running, and on which address and port it listens.
      zh: 查看服务器是否在运行，以及监听的地址和端口。
      shell: ss -ltnp
      read_only: true
  fix:
    - text: Start the server, or correct the host and port in the application. A server with bind 127.0.0.1 refuses
        other hosts. In a container, localhost is the container itself.
      zh: "启动服务器，或更正应用中的主机和端口。bind 127.0.0.1 的服务器会拒绝其他主机；\
        容器中的 localhost 指的是容器自己。"
    - text: Configure several seed nodes in the application.
      zh: 为应用配置多个种子节点。
      if: in cluster

seed-unreachable:
  title:
    en: The seed node is unreachable over the network
    zh: 种子地址没有任何回包
  confirmed_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND is_unreachable(r.result) AND r.result <> 'unresolvable'
          AND (r.node = :node OR :address IS NULL
          AND (SELECT u.targets || ' ' FROM run AS u) LIKE r.endpoint || ':' || r.port || ' %' OR NOT EXISTS (SELECT 1
          FROM client_route AS o WHERE o.source = 'seed' AND o.result = 'ok'))
      source: "connect to {node}"
      text: "{detail}"
  suggested_by: [network/firewall-drops]
  unlikely_if:
    - sql: |
        SELECT MIN(node) AS node, CAST(MAX(ms) AS INTEGER) AS ms
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(NOT is_connect_failure(result), 0))
      source: "connect to {node}"
      text: the port accepts connections
  check:
    - text: Test the connection from the application's host.
      zh: 在应用所在的主机上测试连接。
      shell: nc -vz -w 3 {node.host} {node.port}
      where: local
      read_only: true
  fix:
    - text: Check that the host is up, and that routes, firewalls and security groups let the application reach the port
        of every node.
      zh: 确认主机在运行，并且路由、防火墙和安全组允许应用访问每个节点的端口。

seed-name:
  title:
    en: The host name of the seed node does not resolve
    zh: 种子节点的主机名无法解析
  confirmed_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result = 'unresolvable'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node
        FROM client_route
        WHERE source = 'seed' AND COALESCE(:host, endpoint) = endpoint AND :symptom <> 'name-not-resolved'
        HAVING MIN(endpoint NOT GLOB '*[^0-9.]*')
      source: seed address
      text: "{node} is an IP address"
  check:
    - text: Check that the name resolves on the application's host or in its container. Names of containers and pods
        resolve only inside their network.
      zh: 在应用所在的环境中解析该主机名。容器和 Pod 的名字只在各自的网络内有效。
      shell: getent hosts {host}
      where: local
      read_only: true
  fix:
    - text: Correct the host name. It must not include a scheme or a port, and must resolve where the application runs.
      zh: 更正主机名。它不能带协议或端口，并且必须能在应用所在的环境中解析。

master-down:
  title:
    en: A current or former master is down
    zh: 有主节点或原主节点已宕机
  about_address: true
  about_role: master
  confirmed_by:
    - topology/node-down
    - topology/shard-down
    - topology/failover-stuck
    - topology/failover-waits
    - topology/master-majority-lost
    - topology/node-identity-lost
    - replication/master-down
    - topology/machine-unreachable
    - host/server-ends-at-start
    - host/server-not-started
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node HAVING MIN(state = 'answered')
      source: connect
      text: every known node responds ({nodes:plural(node)})
  check:
    - text: Look for masters with the flag fail.
      zh: 查找带 fail 标志的主节点。
      run: CLUSTER NODES
    - text: Check whether the master is running.
      zh: 查看主节点是否在运行。
      if: not in cluster
      rcdoctor: status {seed}

replica-down:
  title:
    en: A replica is down
    zh: 有从节点已宕机
  about_address: true
  confirmed_by: [topology/replica-node-down]
  ruled_out_by:
    - sql: |
        SELECT COUNT(*) AS nodes FROM node HAVING MIN(state = 'answered')
      source: connect
      text: every known node responds ({nodes:plural(node)})
  check:
    - text: Look for replicas with the flag fail.
      zh: 查找带 fail 标志的从节点。
      run: CLUSTER NODES
    - text: Check whether all replicas are running.
      zh: 查看所有从节点是否都在运行。
      if: not in cluster
      rcdoctor: status {seed}

announced-address:
  title:
    en: A node announces an unreachable address
    zh: 节点通告的地址无法访问
  confirmed_by:
    - network/service-misses-pod
    - network/announce-ip-wrong
    - network/unreachable-from-here
    - network/address-lost
    - network/stale-ip-after-restart
    - network/bind-loopback-only
    - topology/loopback-in-multihost
    - sql: |
        SELECT r.observer AS observer, r.node AS node, COALESCE(r.endpoint, '') AS endpoint, r.port AS port,
          r.result AS result
        FROM client_route AS r
        LEFT JOIN node AS n ON n.node = r.node
        WHERE r.source = 'CLUSTER SLOTS' AND n.state = 'answered'
          AND (r.result = 'other_node' OR is_connect_failure(r.result) AND r.result <> 'unresolvable')
      source: "{observer} CLUSTER SLOTS"
      text: "host \"{endpoint}\", port {port}: {result}"
  suggested_by:
    - sql: |
        SELECT r.observer AS observer, r.endpoint AS endpoint, r.port AS port
        FROM client_route AS r
        WHERE r.source = 'CLUSTER SLOTS' AND is_loopback(r.endpoint) AND EXISTS (SELECT 1 FROM
          client_route AS s WHERE s.source = 'seed' AND NOT is_loopback(s.endpoint) AND NOT is_unix_socket(s.endpoint))
      source: "{observer} CLUSTER SLOTS"
      text: host "{endpoint}", port {port} is a loopback address, which remote clients can't use
  ruled_out_by:
    - &no_cluster
      sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MAX(cluster_enabled) = 0
      source: INFO cluster
      text: "cluster_enabled:0 on {nodes:plural(node)}"
  unlikely_if:
    - sql: |
        SELECT MIN(observer) AS observer, COUNT(DISTINCT node) AS nodes
        FROM client_route
        WHERE source = 'CLUSTER SLOTS'
        HAVING MIN(COALESCE(result = 'ok', 0))
      source: "{observer} CLUSTER SLOTS"
      text: all announced addresses are reachable from this host ({nodes:plural(node)})
  check:
    - text: Try to connect to each address in the slot map. A cluster client uses the seed only to read this map.
      zh: 逐个尝试连接槽映射表中的地址。集群客户端只用种子节点读取这张表。
      run: CLUSTER SLOTS
  remaining_check: &scan_from_application
    - text: The application must reach each host in the slot map. To test this, run rcdoctor on the application's host
        or in its container.
      zh: 应用必须能访问槽映射表中的每个主机。请在应用所在的主机或容器中运行扫描。
      rcdoctor: scan {seed}
  fix:
    - text: Set cluster-announce-ip and cluster-announce-port on each node to an address that both the clients and the
        other nodes reach, or let the client translate addresses.
      zh: "在每个节点上把 cluster-announce-ip 和 cluster-announce-port 设为客户端和其他节点都能访问的地址，\
        或让客户端转换地址。"
  options: [address_map]

announced-name:
  title:
    en: A node announces a host name that does not resolve
    zh: 节点通告的主机名无法解析
  confirmed_by: [network/hostname-unresolvable]
  suggested_by:
    - sql: |
        SELECT r.observer AS observer, r.node AS node, COALESCE(r.endpoint, '') AS endpoint, r.port AS port,
          r.result AS result
        FROM client_route AS r
        LEFT JOIN node AS n ON n.node = r.node
        WHERE r.source = 'CLUSTER SLOTS' AND r.endpoint GLOB '*[g-zG-Z]*'
      source: "{observer} CLUSTER SLOTS"
      text: "host \"{endpoint}\", port {port}: {result}"
  ruled_out_by:
    - sql: |
        SELECT MIN(observer) AS observer, COUNT(DISTINCT node) AS nodes
        FROM client_route
        WHERE source = 'CLUSTER SLOTS'
        HAVING MIN(COALESCE(endpoint <> '' AND endpoint NOT GLOB '*[^0-9.]*', 0))
      source: "{observer} CLUSTER SLOTS"
      text: the slot map contains only IP addresses
    - *no_cluster
  check:
    - text: Check that each host name in the slot map resolves on the application's host or in its container.
      zh: 在应用所在的环境中解析槽映射表中的每个主机名。
      run: CLUSTER SLOTS
  remaining_check: *scan_from_application
  options: [address_map]

port-zero:
  title:
    en: A node has no port for the client's kind of connection, TLS or plain text
    zh: 某个节点没有与客户端连接方式（TLS 或明文）对应的端口
  for: cluster
  confirmed_by: [network/moved-port-zero]
  check:
    - text: Compare tls-port and port on all nodes.
      zh: 比较所有节点的 tls-port 和 port。

no-address:
  title:
    en: The address of a node is missing from the slot map
    zh: 槽映射表中缺少某个节点的主机地址
  confirmed_by: [network/moved-question-mark, network/own-address-unknown, network/moved-empty-host]
  suggested_by:
    - sql: |
        SELECT r.observer AS observer, r.node AS node, COALESCE(r.endpoint, '') AS endpoint, r.port AS port,
          r.result AS result
        FROM client_route AS r
        LEFT JOIN node AS n ON n.node = r.node
        WHERE r.source = 'CLUSTER SLOTS' AND r.result IN ('empty_host', 'unknown_host')
      source: "{observer} CLUSTER SLOTS"
      text: "host \"{endpoint}\", port {port}: {result}"
  ruled_out_by:
    - sql: |
        SELECT MIN(observer) AS observer, COUNT(DISTINCT node) AS nodes
        FROM client_route
        WHERE source = 'CLUSTER SLOTS'
        HAVING MIN(COALESCE(endpoint NOT IN ('', '?'), 0))
      source: "{observer} CLUSTER SLOTS"
      text: the slot map has an address for every node ({nodes:plural(node)})
    - *no_cluster
  check:
    - text: Look in the slot map for a node whose host is empty or "?".
      zh: 查找为空或为问号的主机地址。
      run: CLUSTER SLOTS

ipv6-address:
  title:
    en: The client library can't parse the IPv6 addresses that the nodes announce
    zh: 节点通告的是 IPv6 地址，而客户端库解析有误
  suggested_by:
    - sql: |
        SELECT r.observer AS observer, r.node AS node, COALESCE(r.endpoint, '') AS endpoint, r.port AS port,
          r.result AS result
        FROM client_route AS r
        LEFT JOIN node AS n ON n.node = r.node
        WHERE r.source = 'CLUSTER SLOTS' AND r.endpoint LIKE '%:%'
      source: "{observer} CLUSTER SLOTS"
      text: "host \"{endpoint}\", port {port}: {result}"
  ruled_out_by:
    - sql: |
        SELECT MIN(observer) AS observer, COUNT(DISTINCT node) AS nodes
        FROM client_route
        WHERE source = 'CLUSTER SLOTS'
        HAVING MIN(COALESCE(endpoint NOT LIKE '%:%', 0))
      source: "{observer} CLUSTER SLOTS"
      text: the slot map contains no IPv6 address
    - *no_cluster
  check:
    - text: Some libraries split an address at its first colon. Update the library, or announce host names (7.0+).
      zh: 有些客户端库在第一个冒号处拆分地址。请升级客户端库，或改为通告主机名（7.0+）。

application-network:
  title:
    en: The nodes are unreachable from the application's host
    zh: 应用从它所在的位置访问不到节点
  suggested_by:
    - network/firewall-drops
    - sql: |
        SELECT n.node AS node FROM node AS n WHERE n.node = :node AND n.state = 'answered' AND n.seed = 0
      source: error message
      text: rcdoctor can reach {node}, which is named in the error and is not the seed node
  check:
    - text: Run rcdoctor on the application's host or in its container. A cluster client must reach every node, but NAT,
        port forwarding and firewalls often expose only the seed.
      zh: "在应用所在的主机或容器中运行扫描。集群客户端需要访问节点通告的每个地址，而 NAT、\
        端口转发和防火墙往往只放行种子地址。"
      rcdoctor: scan {seed}
  options: [address_map]

other-servers:
  title:
    en: The application connects to different servers than the ones that were scanned
    zh: 应用使用的不是所检查的这些服务器
  suggested_by:
    - sql: |
        SELECT COUNT(*) AS nodes
        FROM node
        -- A host name may be an alias of a known node. Only an IP address or localhost can indicate an unknown server.
        WHERE :address IS NOT NULL AND :node IS NULL
          AND (:host = 'localhost' OR :host GLOB '*:*' OR :host NOT GLOB '*[^0-9.]*')
        HAVING MAX(state = 'answered')
      source: error message
      text: "{address} does not match the {nodes:plural(node)} that rcdoctor found"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = :error
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NOT NULL,
          0))
      source: INFO errorstats
      text: no {error} errors on {nodes:plural(node)}
  check:
    - text: Print the host and port that the running application uses. If no address is configured, most libraries
        fall back to localhost:6379.
      zh: 打印运行中的应用实际使用的主机和端口。配置没有生效时，多数客户端库会使用默认的 localhost:6379。

two-clusters:
  for: cluster
  title:
    en: The seed nodes belong to different clusters
    zh: 种子节点分属不同的集群
  confirmed_by:
    - sql: |
        SELECT a.node AS node, b.node AS other
        FROM unknown_member AS u
        JOIN node AS a ON a.node = u.observer AND a.seed = 1 AND a.slots_owned > 0
        JOIN node AS b ON b.node = u.node AND b.seed = 1 AND b.slots_owned > 0
        JOIN unknown_member AS v ON v.observer = b.node AND v.node = a.node
        WHERE a.node < b.node
      source: CLUSTER NODES
      text: "{node} and {other} both own slots, and do not know each other"
  suggested_by: [network/address-balanced, topology/isolated-node]
  check:
    - text: Check that all seeds list the same nodes.
      zh: 确认所有种子节点列出的节点都相同。
      run: CLUSTER NODES
  remaining_check:
    - text: Set OTHER_SEED to another seed node of the application, and scan both seeds together. Repeat this for each
        seed.
      zh: 把该种子节点与应用的其他种子节点（OTHER_SEED）一起扫描。
      rcdoctor: scan {seed} {OTHER_SEED}
  fix:
    - text: Configure the application with seed nodes from one cluster only.
      zh: 只为应用配置同一个集群的节点。

not-a-cluster:
  title:
    en: A server is not in cluster mode, which a cluster client requires
    zh: 服务器没有启用集群客户端所需的集群模式
  confirmed_by:
    - topology/member-not-in-cluster-mode
    - sql: |
        SELECT node, role FROM node WHERE seed = 1 AND cluster_enabled = 0
      source: "{node} INFO"
      text: "cluster_enabled:0, role:{role}"
  suggested_by: [config/started-without-file, config/cluster-mode-off]
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node FROM node WHERE seed = 1 HAVING MIN(COALESCE(cluster_enabled, 0))
      source: "{node} INFO cluster"
      text: "cluster_enabled:1"
  check:
    - text: Check that the node reports cluster_enabled:1.
      zh: 确认节点返回 cluster_enabled:1。
      run: INFO cluster
  remaining_check:
    - text: Check whether the application uses a cluster client, and with which addresses.
      zh: 查看应用是否使用集群客户端，以及使用了哪些地址。
  fix:
    - text: Use the library's standalone client with the address of the master, or its Sentinel client. A master with
        replicas is not a cluster.
      zh: 改用客户端库的单机客户端连接主节点，或使用 Sentinel 客户端。主从复制不是集群。
    - text: If you intended to run a cluster, start each server with cluster-enabled yes, and create the cluster.
      zh: 如果本意是运行集群，请用 cluster-enabled yes 启动每台服务器并创建集群。
  options: [plain]

proxy-protocol:
  title:
    en: A proxy sends a PROXY protocol header, which the server does not support
    zh: 代理发送了服务器不支持的 PROXY 协议头
  confirmed_by:
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail
        FROM node
        WHERE obstacle = 'proxy_header'
      source: "connect to {node}"
      text: "{detail}"
  suggested_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result = 'unresponsive'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT MIN(node) AS node, CAST(MAX(ms) AS INTEGER) AS ms
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(result = 'ok', 0))
      source: "connect to {node}"
      text: the server responds to commands
  check:
    - text: Look for send-proxy or send-proxy-v2 in HAProxy, or for proxy protocol in the load balancer.
      zh: 在 HAProxy 中查找 send-proxy 或 send-proxy-v2，或在负载均衡器中查找 proxy protocol。
  fix:
    - text: Remove send-proxy from the proxy, or turn off proxy protocol in the load balancer.
      zh: 从代理配置中去掉 send-proxy，或在负载均衡器中关闭 proxy protocol。

proxy-rejects-command:
  title:
    en: A proxy such as twemproxy closes the connection when it receives a command that it does not support
    zh: twemproxy 等代理收到不支持的命令时会关闭连接
  suggested_by:
    - sql: |
        SELECT node FROM node WHERE obstacle = 'sharding_proxy'
      source: "connect to {node}"
      text: the server replies to PING, but closes the connection on INFO
  unlikely_if:
    - sql: |
        SELECT MIN(node) AS node
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(result = 'ok', 0))
      source: "connect to {node}"
      text: the server responds to commands
  check:
    - text: Look for "parsed unsupported command" in the log of twemproxy. Many libraries send HELLO and CLIENT SETINFO
        when they connect. In redis-py, protocol=2, lib_name=None and lib_version=None turn off both commands.
      zh: 在 twemproxy 的日志中查找“parsed unsupported command”。许多客户端库在连接时会发送 HELLO 和 CLIENT SETINFO。
        在 redis-py 中，protocol=2、lib_name=None 和 lib_version=None 可以关闭这两个命令。
  fix:
    - text: Make the client use RESP2 and avoid the unsupported commands, or connect it directly to the servers.
      zh: 让客户端使用 RESP2 并避免不支持的命令，或者直接连接服务器。

wrong-port:
  title:
    en: A different service is listening on the port
    zh: 该端口上应答的是其他程序
  confirmed_by:
    - traffic/client-at-bus-port
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result IN ('not_redis')
      source: "connect to {node}"
      text: "{detail}"
  suggested_by:
    - sql: |
        SELECT r.node AS node, COALESCE(r.detail, r.result) AS detail
        FROM client_route AS r
        WHERE r.source = 'seed' AND r.result IN ('closed')
      source: "connect to {node}"
      text: "{detail}"
    - sql: |
        SELECT node, bus_port FROM node WHERE :address = host || ':' || bus_port
      source: "{node} CLUSTER NODES"
      text: "{bus_port} is the node's cluster bus port"
  unlikely_if:
    - sql: |
        SELECT MIN(node) AS node, CAST(MAX(ms) AS INTEGER) AS ms
        FROM client_route
        WHERE source = 'seed' AND (:address IS NULL OR :node IS NOT NULL)
        HAVING MIN(COALESCE(result = 'ok', 0))
      source: "connect to {node}"
      text: the server responds to commands
  check:
    - text: Check that the application uses the client port, rather than the cluster bus port (10000 higher) or the port
        of an HTTP proxy.
      zh: 确认应用使用的是客户端端口，而不是集群总线端口（大 10000）或 HTTP 代理的端口。
  fix:
    - text: Configure the application to use the server's client port.
      zh: 为应用配置服务器的客户端端口。

max-clients:
  title:
    en: A node has reached maxclients
    zh: 节点的连接数已达到 maxclients
  confirmed_by:
    - clients/maxclients-reached
    - clients/maxclients-below-cluster-need
    - sql: |
        SELECT node, value
        FROM info
        WHERE field = 'rejected_connections' AND value <> '0' AND :symptom = 'max-clients'
      source: "{node} INFO"
      text: "rejected_connections:{value}"
  suggested_by:
    - clients/idle-connection-leak
    - clients/fd-limit-too-low
    - sql: |
        SELECT node, value FROM info WHERE field = 'rejected_connections' AND value <> '0'
      source: "{node} INFO"
      text: "rejected_connections:{value}"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'rejected_connections'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
      source: INFO
      text: "rejected_connections:0 on {nodes:plural(node)}"
  check:
    - text: Compare connected_clients with maxclients, and see whether rejected_connections rises.
      zh: 比较 connected_clients 和 maxclients，并查看 rejected_connections 是否在增长。
      run: INFO clients
    - run: INFO stats
  fix:
    - text: Find the client that holds the connections, and limit its pool or fix its leak. Raise maxclients only if all
        connections are needed.
      zh: 找出占用连接的客户端，限制其连接池或修复连接泄漏。只有确实需要这么多连接时才调大 maxclients。
      rcdoctor: why maxclients {node}
  options: [pool]

idle-timeout:
  title:
    en: The server closes idle connections
    zh: 服务器会关闭空闲连接
  suggested_by:
    - traffic/idle-closed
    - sql: |
        SELECT node, value FROM config WHERE name = 'timeout' AND shadowed IS NULL AND value <> '0' LIMIT 1
      source: "{node} CONFIG GET"
      text: "timeout {value}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'timeout' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = '0', 0))
      source: CONFIG GET
      text: "timeout 0 on {nodes:plural(node)}"
  check:
    - text: If the error follows an idle period, make the client check idle connections at an interval shorter than the
        server's timeout.
      zh: 如果错误出现在空闲之后，请让客户端以短于服务器 timeout 的间隔检测空闲连接。
      run: CONFIG GET timeout
  remaining_check:
    - text: If the error follows an idle period, make the client check idle connections at an interval shorter than the
        server's timeout.
      zh: 如果错误出现在空闲之后，请让客户端以短于服务器 timeout 的间隔检测空闲连接。
  options: [keepalive]

idle-dropped:
  title:
    en: Connections are dropped on the way, possibly by a firewall, NAT or load balancer
    zh: 连接在途中被丢弃，可能是防火墙、NAT 或负载均衡器所为
  confirmed_by: [traffic/forged-resets, traffic/dead-peer]
  suggested_by:
    - sql: |
        SELECT node, value FROM config WHERE name = 'tcp-keepalive' AND shadowed IS NULL AND value = '0' LIMIT 1
      source: "{node} CONFIG GET"
      text: "tcp-keepalive {value}"
  check:
    - text: If the error follows an idle period, set tcp-keepalive below the idle timeout of any firewall, NAT or load
        balancer on the path. To see which side closes the connection, capture the traffic as root.
      zh: "如果错误出现在空闲之后，请把 tcp-keepalive 设得小于该设备的空闲超时。\
        以 root 身份抓包可以看出是哪一方断开了连接。"
      rcdoctor: scan {seed} --capture 60s
  options: [keepalive]

output-limit:
  title:
    en: The server disconnects clients that read too slowly
    zh: 服务器断开了读取过慢的客户端
  confirmed_by: [clients/slow-readers-cut-off, clients/clients-evicted]
  suggested_by:
    - sql: |
        SELECT node, value FROM info WHERE field = 'client_output_buffer_limit_disconnections' AND value <> '0'
      source: "{node} INFO"
      text: "client_output_buffer_limit_disconnections:{value}"
    - sql: |
        SELECT node, value FROM info WHERE field = 'evicted_clients' AND value <> '0'
      source: "{node} INFO"
      text: "evicted_clients:{value}"
    - sql: |
        SELECT node, host, output_bytes FROM client WHERE subscriptions > 0 AND output_bytes >= 64 << 10
        ORDER BY output_bytes DESC
      source: "{node} CLIENT LIST"
      text: a subscriber on {host} has {output_bytes:bytes} of unread messages
    - sql: |
        SELECT node, value
        FROM config
        WHERE name = 'client-output-buffer-limit' AND shadowed IS NULL AND value NOT LIKE 'normal 0 0 0%' LIMIT 1
      source: "{node} CONFIG GET"
      text: "client-output-buffer-limit {value}"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'client_output_buffer_limit_disconnections'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
      source: INFO
      text: "client_output_buffer_limit_disconnections:0 on {nodes:plural(node)}"
  check:
    - text: Check the output buffer limit, and search the server's log for clients that exceeded it.
      zh: 查看限额，并在服务器日志中查找超过限额的客户端。
      run: CONFIG GET client-output-buffer-limit
    - grep_log: overcoming of output buffer limits
  remaining_check:
    - text: >-
        Check whether the application reconnected at the time of the error. If so, find out why it was slow to read from
        the connection.
      zh: 查看应用在出错时是否重新连接过，以及是什么妨碍了它读取。

request-too-large:
  title:
    en: A request is larger than the server allows
    zh: 请求超过了服务器允许的大小
  confirmed_by: [clients/request-too-large]
  suggested_by:
    - traffic/big-request
    - sql: |
        SELECT node, value FROM info WHERE field = 'client_query_buffer_limit_disconnections' AND value <> '0'
      source: "{node} INFO"
      text: "client_query_buffer_limit_disconnections:{value}"
  check:
    - text: Compare the largest value or pipeline with proto-max-bulk-len and client-query-buffer-limit.
      zh: 把最大的值或管道与 proto-max-bulk-len 和 client-query-buffer-limit 比较。

shared-connection:
  title:
    en: Threads or processes share one connection
    zh: 多个线程或进程共用了同一个连接
  suggested_by: [traffic/protocol-error, traffic/client-misuse]
  check:
    - text: Each thread needs its own connection from a pool, and each child process needs a new client after the fork.
      zh: 每个线程都要从连接池获取自己的连接；fork 之后，每个子进程都要新建客户端。
  options: [pool]

pool-exhausted:
  title:
    en: All connections of the client's pool are in use
    zh: 客户端连接池中的连接已全部被占用
  suggested_by: [clients/idle-connection-leak]
  check:
    - text: Check that the application returns each connection, even after an error, and that the pool has a connection
        for each thread. Long idle times in the client list indicate a leak.
      zh: 确认应用总会归还连接（出错时也一样），并且连接池不小于线程数。客户端列表中空闲时间很长说明有泄漏。
      run: CLIENT LIST
  remaining_check:
    - text: Check that the application returns each connection, even after an error, and that the pool has a connection
        for each thread.
      zh: 查看应用是否归还了每个连接（出错之后也是如此），以及连接池是否不小于线程数。
  options: [pool]

client-closed:
  title:
    en: The application uses a client that is closed, or not connected yet
    zh: 应用使用了已关闭或尚未连接的客户端
  check:
    - text: Look for an earlier error in the application's log, and for code that closes a shared client or does not
        wait for it to connect.
      zh: 在应用日志中查找更早的错误，并查找关闭了共享客户端或没有等待连接完成的代码。

client-ports:
  title:
    en: The application opens many connections, which can exhaust its ports or file descriptors
    zh: 应用打开了大量连接，可能耗尽端口或文件描述符
  confirmed_by: [clients/connection-churn]
  suggested_by: [clients/idle-connection-leak]
  check:
    - text: On the application's host, count the connections in TIME-WAIT.
      zh: 在应用所在的主机上统计处于 TIME-WAIT 状态的连接。
      shell: ss -s
      where: local
      read_only: true
  fix:
    - text: Keep connections open and reuse them, instead of creating a client for each request.
      zh: 保持并复用连接，不要为每个请求新建客户端。
  options: [pool]

sentinel-trouble:
  for: replication
  title:
    en: The Sentinels have a fault that can keep them from returning a reachable master
    zh: Sentinel 存在故障，可能给不出可访问的主节点
  confirmed_by:
    - sentinel/address-wrong
    - sentinel/loopback-address
    - sentinel/masters-differ
    - sentinel/watches-replica
    - sentinel/failover-failing
    - sentinel/quorum-unreachable
    - sentinel/login-refused
    - sentinel/reaches-nobody
    - sentinel/tilt
  suggested_by: [sentinel/sentinel-down, sentinel/no-replica-to-promote, sentinel/sentinels-unaware]
  ruled_out_by:
    - sql: SELECT COUNT(cluster_enabled) AS nodes FROM node HAVING MIN(cluster_enabled) = 1
      source: INFO cluster
      text: "cluster_enabled:1 on {nodes:plural(node)}"
  check:
    - text: Set SENTINEL_ADDRESS to the address of a Sentinel, and list its masters. Check that the application uses a
        listed master name and can reach that master. Sentinels have their own password.
      zh: "确认 Sentinel（SENTINEL_ADDRESS）列出的主节点名称与应用配置的一致，且地址是应用能访问的。\
        Sentinel 有自己的密码。"
      on: SENTINEL_ADDRESS
      run: SENTINEL MASTERS
  remaining_check:
    - text: Check the master name and the Sentinel password in the application's settings. Also check that the
        application can reach the master's address.
      zh: 查看应用访问哨兵时使用的主节点名称和密码，以及它能否访问主节点的地址。

sentinel-full:
  for: replication
  title:
    en: A Sentinel has rejected connections, probably at maxclients
    zh: 有 Sentinel 拒绝过连接，很可能是达到了 maxclients
  confirmed_by:
    - sql: |
        SELECT i.node, i.value FROM info AS i JOIN sentinel AS s ON s.node = i.node
        WHERE i.field = 'rejected_connections' AND i.value <> '0'
      source: "{node} INFO"
      text: "rejected_connections:{value}"
  ruled_out_by:
    - sql: SELECT node FROM node WHERE cluster_enabled = 1 LIMIT 1
      source: "{node} INFO"
      text: "cluster_enabled:1"
  check:
    - text: If the application uses Sentinels, check connected_clients on each Sentinel. Clients often leave these
        connections open.
      zh: 如果应用使用 Sentinel，请查看每个 Sentinel 的 connected_clients。客户端常常不关闭这些连接。
  fix:
    - text: Make the application close its connections to the Sentinels, or raise maxclients in their config files.
      zh: 让应用关闭与 Sentinel 的连接，或者在它们的配置文件中调高 maxclients。

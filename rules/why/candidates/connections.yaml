# This file lists the causes of failed connection attempts and lost connections.

seed-down:
  title: The seed address refuses connections
  visible: now
  confirmed_by: [network/client-route-fails what=refused]
  check:
    - text: Check whether the server is running, and on which address and port it listens.
      shell: ss -ltnp
      read_only: true
  fix:
    - text: Start the server, or correct the host and port in the application. A server with bind 127.0.0.1 refuses
        other hosts. In a container, localhost is the container itself.
    - text: Configure several seed nodes in the application.
      if: in cluster

seed-unreachable:
  title: The seed node is unreachable over the network
  visible: now
  confirmed_by: [network/client-route-fails what=unreachable]
  suggested_by: [network/firewall-drops]
  check:
    - text: Test the connection from the application's host.
      shell: nc -vz -w 3 {node.host} {node.port}
      where: local
      read_only: true
  fix:
    - text: Check that the host is up, and that routes, firewalls and security groups let the application reach the port
        of every node.

seed-name:
  title: The host name of the seed node does not resolve
  visible: now
  confirmed_by: [network/client-route-fails what=unresolvable]
  check:
    - text: Check that the name resolves on the application's host or in its container. Names of containers and pods
        resolve only inside their network.
      shell: getent hosts {host}
      where: local
      read_only: true
  fix:
    - text: Correct the host name. It must not include a scheme or a port, and must resolve where the application runs.

master-down:
  title: A current or former master is down
  about_address: true
  about_role: master
  visible: now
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
  check:
    - text: Check whether the master is running.
      rcdoctor: status {seed}

replica-down:
  title: A replica is down
  about_address: true
  visible: now
  confirmed_by: [topology/replica-node-down]
  check:
    - text: Check whether all replicas are running.
      rcdoctor: status {seed}

announced-address:
  title: A node announces an unreachable address
  for: cluster
  visible: now
  confirmed_by:
    - network/service-misses-pod
    - network/announce-ip-wrong
    - network/unreachable-from-here
    - network/address-lost
    - network/stale-ip-after-restart
    - network/bind-loopback-only
    - topology/loopback-in-multihost
    - network/client-route-fails what=announced
  suggested_by: [network/client-address-doubtful what=loopback]
  check:
    - text: Try to connect to each address in the slot map. A cluster client uses the seed only to read this map.
      run: CLUSTER SLOTS
  remaining_check: &scan_from_application
    - text: The application must reach each host in the slot map. To test this, run rcdoctor on the application's host
        or in its container.
      rcdoctor: scan {seed}
  fix:
    - text: Set cluster-announce-ip and cluster-announce-port on each node to an address that both the clients and the
        other nodes reach, or let the client translate addresses.
  options: [address_map]

announced-name:
  title: A node announces a host name that does not resolve
  for: cluster
  visible: now
  confirmed_by: [network/hostname-unresolvable]
  suggested_by: [network/client-address-doubtful what=host_name]
  check:
    - text: Check that each host name in the slot map resolves on the application's host or in its container.
      run: CLUSTER SLOTS
  remaining_check: *scan_from_application
  options: [address_map]

port-zero:
  title: A node has no port for the client's kind of connection, TLS or plain text
  for: cluster
  confirmed_by: [network/moved-port-zero]
  check:
    - text: Compare tls-port and port on all nodes.

no-address:
  title: The address of a node is missing from the slot map
  for: cluster
  visible: now
  confirmed_by: [network/moved-question-mark, network/own-address-unknown, network/moved-empty-host]
  suggested_by: [network/client-address-doubtful what=no_host]
  check:
    - text: Look in the slot map for a node whose host is empty or "?".
      run: CLUSTER SLOTS

ipv6-address:
  title: The client library can't parse the IPv6 addresses that the nodes announce
  for: cluster
  visible: now
  suggested_by: [network/client-address-doubtful what=ipv6]
  check:
    - text: Some libraries split an address at its first colon. Update the library, or announce host names (7.0+).

application-network:
  title: The nodes are unreachable from the application's host
  suggested_by: [network/firewall-drops, network/client-address-doubtful what=reachable]
  check:
    - text: Run rcdoctor on the application's host or in its container. A cluster client must reach every node, but NAT,
        port forwarding and firewalls often expose only the seed.
      rcdoctor: scan {seed}
  options: [address_map]

other-servers:
  title: The application connects to different servers than the ones that were scanned
  suggested_by: [network/client-address-doubtful what=stranger|not_counted]
  check:
    - text: Print the host and port that the running application uses. If no address is configured, most libraries
        fall back to localhost:6379.

two-clusters:
  title: The seed nodes belong to different clusters
  for: cluster
  confirmed_by: [clients/setup-mismatch what=two_clusters]
  suggested_by: [network/address-balanced, topology/isolated-node]
  check:
    - text: Check that all seeds list the same nodes.
      run: CLUSTER NODES
  remaining_check:
    - text: Replace OTHER_SEED with another seed node of the application, and scan both seeds together. Repeat this for
        each seed.
      rcdoctor: scan {seed} {OTHER_SEED}
  fix:
    - text: Configure the application with seed nodes from one cluster only.

not-a-cluster:
  title: A server is not in cluster mode, which a cluster client requires
  visible: now
  confirmed_by: [topology/member-not-in-cluster-mode, clients/setup-mismatch what=standalone|sentinel]
  suggested_by: [config/started-without-file, config/cluster-mode-off]
  check:
    - text: Check that the node reports cluster_enabled:1.
      run: INFO cluster
  remaining_check:
    - text: Check whether the application uses a cluster client, and with which addresses.
  fix:
    - text: Use the library's standalone client with the address of the master, or its Sentinel client. A master with
        replicas is not a cluster.
    - text: If you intended to run a cluster, start each server with cluster-enabled yes, and create the cluster.
  options: [plain]

proxy-protocol:
  title: A proxy sends a PROXY protocol header, which the server does not support
  visible: now
  confirmed_by: [network/client-route-fails what=proxy_header]
  suggested_by: [network/client-route-fails what=unresponsive]
  check:
    - text: Look for send-proxy or send-proxy-v2 in HAProxy, or for proxy protocol in the load balancer.
  fix:
    - text: Remove send-proxy from the proxy, or turn off proxy protocol in the load balancer.

proxy-rejects-command:
  title: A proxy such as twemproxy closes the connection when it receives a command that it does not support
  visible: now
  suggested_by: [network/client-route-fails what=sharding_proxy]
  check:
    - text: Look for "parsed unsupported command" in the log of twemproxy. Many libraries send HELLO and CLIENT SETINFO
        when they connect. In redis-py, protocol=2, lib_name=None and lib_version=None turn off both commands.

wrong-port:
  title: A different service is listening on the port
  visible: now
  confirmed_by: [traffic/client-at-bus-port, network/client-route-fails what=not_redis]
  suggested_by: [network/client-route-fails what=closed, network/client-address-doubtful what=bus_port]
  check:
    - text: Check that the application uses the client port, rather than the cluster bus port (10000 higher) or the port
        of an HTTP proxy.
  fix:
    - text: Configure the application to use the server's client port.

max-clients:
  title: A node has reached maxclients
  visible: now
  confirmed_by:
    - clients/maxclients-reached
    - clients/maxclients-below-cluster-need
    - clients/counted-since-start name=rejected_connections
  suggested_by: [clients/idle-connection-leak, clients/fd-limit-too-low]
  check:
    - text: Compare connected_clients with maxclients, and see whether rejected_connections rises.
      run: INFO clients
    - run: INFO stats
  fix:
    - text: Find the client that holds the connections, and limit its pool or fix its leak. Raise maxclients only if all
        connections are needed.
      rcdoctor: why maxclients {node}
  options: [pool]

idle-timeout:
  title: The server closes idle connections
  visible: now
  suggested_by: [traffic/idle-closed, clients/setup-mismatch name=timeout]
  check:
    - text: If the error follows an idle period, make the client check idle connections at an interval shorter than the
        server's timeout.
      run: CONFIG GET timeout
  remaining_check:
    - text: If the error follows an idle period, make the client check idle connections at an interval shorter than the
        server's timeout.
  options: [keepalive]

idle-dropped:
  title: Connections are dropped on the way, possibly by a firewall, NAT or load balancer
  confirmed_by: [traffic/forged-resets, traffic/dead-peer]
  suggested_by: [clients/setup-mismatch name=tcp-keepalive]
  check:
    - text: If the error follows an idle period, set tcp-keepalive below the idle timeout of any firewall, NAT or load
        balancer on the path. To see which side closes the connection, capture the traffic as root.
      rcdoctor: scan {seed} --capture 60s
  options: [keepalive]

output-limit:
  title: The server disconnects clients that read too slowly
  visible: since_start
  confirmed_by: [clients/slow-readers-cut-off, clients/clients-evicted]
  suggested_by:
    - clients/counted-since-start name=client_output_buffer_limit_disconnections|evicted_clients
    - clients/setup-mismatch name=client-output-buffer-limit
  check:
    - text: Check the output buffer limit, and search the server's log for clients that exceeded it.
      run: CONFIG GET client-output-buffer-limit
    - grep_log: overcoming of output buffer limits
  remaining_check:
    - text: >-
        Check whether the application reconnected at the time of the error. If so, find out why it was slow to read from
        the connection.

request-too-large:
  title: A request is larger than the server allows
  confirmed_by: [clients/request-too-large]
  suggested_by: [traffic/big-request, clients/counted-since-start name=client_query_buffer_limit_disconnections]
  check:
    - text: Compare the largest value or pipeline with proto-max-bulk-len and client-query-buffer-limit.

shared-connection:
  title: Threads or processes share one connection
  suggested_by: [traffic/protocol-error, traffic/client-misuse]
  check:
    - text: Each thread needs its own connection from a pool, and each child process needs a new client after the fork.
  options: [pool]

pool-exhausted:
  title: All connections of the client's pool are in use
  suggested_by: [clients/idle-connection-leak]
  check:
    - text: Check that the application returns each connection, even after an error, and that the pool has a connection
        for each thread. Long idle times in the client list indicate a leak.
      run: CLIENT LIST
  remaining_check:
    - text: Check that the application returns each connection, even after an error, and that the pool has a connection
        for each thread.
  options: [pool]

client-closed:
  title: The application uses a client that is closed, or not connected yet
  check:
    - text: Look for an earlier error in the application's log, and for code that closes a shared client or does not
        wait for it to connect.

client-ports:
  title: The application opens many connections, which can exhaust its ports or file descriptors
  confirmed_by: [clients/connection-churn]
  suggested_by: [clients/idle-connection-leak]
  check:
    - text: On the application's host, count the connections in TIME-WAIT.
      shell: ss -s
      where: local
      read_only: true
  options: [pool]

sentinel-trouble:
  title: The Sentinels have a fault that can keep them from returning a reachable master
  for: replication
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
  check:
    - text: Set SENTINEL_ADDRESS to the address of a Sentinel, and list its masters. Check that the application uses a
        listed master name and can reach that master. Sentinels have their own password.
      on: SENTINEL_ADDRESS
      run: SENTINEL MASTERS
  remaining_check:
    - text: Check the master name and the Sentinel password in the application's settings. Also check that the
        application can reach the master's address.

sentinel-full:
  title: A Sentinel has rejected connections, probably at maxclients
  for: replication
  confirmed_by: [clients/counted-since-start name=sentinel_rejected_connections]
  check:
    - text: If the application uses Sentinels, check connected_clients on each Sentinel. Clients often leave these
        connections open.
  fix:
    - text: Make the application close its connections to the Sentinels, or raise maxclients in their config files.

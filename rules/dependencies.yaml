# rcdoctor uses the dependencies in this file to decide which findings are causes and which are consequences.
#
# Each entry is a capability, such as replication, and `needs` lists the capabilities that the entry depends on. In a
# rule, `breaks` lists the capabilities that the fault breaks, and `symptom_of` lists the capabilities whose failure can
# cause the finding. Finding A explains finding B if A breaks a capability in the `symptom_of` list of B, or a direct or
# indirect dependency of that capability. Both findings must concern the same node, link, shard or slots.
#
# A capability with the key `witness` fails by degrees, so no symptom must follow from any one fault. A then explains B
# only if the two findings have one of the listed witnesses in common.
#
# For example, a full disk explains a failed save on the same host. A missing password explains a broken replication
# link, a stale replica and a blocked failover. The rules do not have to name each other. See docs/internals/causes.md.

# One server
startup:
  meaning: the server accepts its config and data files, and starts
process:
  # `process` does not depend on `startup`, because a running server does not read its config and data files again.
  meaning: the server is running
speed:
  meaning: the server responds without delay
  witness: [command, share, time]
execution:
  meaning: commands run as fast as their data allows
  witness: [command, share]
responses:
  meaning: the server responds at all
  needs: [process]
memory:
  meaning: there is room for new data
  witness: [share]
disk:
  meaning: the server can write its files
saved_settings:
  meaning: the running settings are those of the config file
  witness: [topic]
equal_settings:
  meaning: the node has the same settings as the other nodes
  witness: [topic]
saved_passwords:
  meaning: the config files have passwords that match each other and the running nodes

# The network
address:
  meaning: a node is at the address that the other nodes list for it
network:
  meaning: packets pass between the hosts, without loss
connections:
  meaning: clients and other nodes can connect to the node
  needs: [address, network]

# Replication
replication_login:
  meaning: a replica can authenticate to its master and replicate
full_sync:
  meaning: a replica can fetch its master's data
replication:
  meaning: the link between a replica and its master stays up
  needs: [connections, responses, replication_login, full_sync]
redundancy:
  meaning: a master has a replica with its current data
  needs: [replication]

# The cluster
bus:
  meaning: nodes exchange messages over the cluster bus
  needs: [connections, responses]
agreement:
  meaning: all nodes agree on members, owners and config epochs
  needs: [bus]
failover:
  meaning: a replica could be promoted if its master failed
  needs: [redundancy, bus]
election:
  # `election` does not depend on `process`, because a stopped master triggers an election but does not
  # make the election fail.
  meaning: a replica is promoted when its master is down
  needs: [connections, replication_login]
slot_owners:
  meaning: every slot has a master that is running
  needs: [process]
service:
  meaning: the cluster serves requests
  needs: [slot_owners, bus]
migration:
  meaning: keys can be migrated from one master to another
  needs: [responses]

# Sentinel
sentinel_discovery:
  meaning: the Sentinels of a master know each other and its replicas
sentinel_quorum:
  meaning: enough Sentinels can vote
  needs: [sentinel_discovery]
sentinel_failover:
  meaning: the Sentinels replace a master that is down
  needs: [sentinel_quorum]

# Clients
routing:
  meaning: clients send each command to the master that owns its key
balance:
  meaning: load is spread over the masters
  witness: [client, share]
sessions:
  meaning: clients keep their connections
  witness: [client, time]
timely_replies:
  meaning: clients get replies before their timeouts expire
  witness: [client, time]
commands:
  meaning: commands succeed
  witness: [topic]

# What depends on what. This page decides which finding is a cause, and which is its consequence.
#
# Each entry is something that has to work, with what it cannot work without. A rule says what its fault `breaks`, and
# of which failures its finding is a `symptom_of`. One finding explains another if it breaks what the other is a symptom
# of, or anything that this needs, however indirectly, and if both are about the same node, link, shard or slots.
#
# So a full disk explains a failed save on that host, and a missing password explains the broken replication link,
# the stale replica, and the failover that can't happen. Neither rule has to know the other. See docs/internals/causes.md.

# One server
startup:
  meaning: the server accepts its config and data files, and starts
process:
  # Not `startup`: a server that runs does not read its files again.
  meaning: the server is running
speed:
  meaning: the server responds without delay
responses:
  meaning: the server responds at all
  needs: [process]
memory:
  meaning: there is room for new data
disk:
  meaning: the server can write its files
saved_settings:
  meaning: the running settings are those of the config file
equal_settings:
  meaning: the node has the same settings as the other nodes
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
  # Not `process`: that the master is down is why an election is needed, not why it fails.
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
sessions:
  meaning: clients keep their connections
timely_replies:
  meaning: clients get replies before their timeouts expire
commands:
  meaning: commands succeed

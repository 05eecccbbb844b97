# This file lists the causes that `rcdoctor why` finds by measuring the load.

stalling-command:
  title: A long-running command blocks all other clients
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=stalling_command]

expiry-stalls:
  title: Many keys expire at once
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=expiry]

eviction-stalls:
  title: Key eviction stalls a node
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=eviction]

fork-stalls:
  title: Forking for background saves stalls a node
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=fork|slow_fork]

fsync-stalls:
  title: AOF writes stall a node
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=fsync]

cpu-limit:
  title: A node with a CPU limit stalls under load
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=cpu_limit]

waiting-stalls:
  title: A node stalls without doing any work
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=waiting]

large-replies:
  title: A client reads very large values
  visible: while_measured
  confirmed_by: [clients/demanding-client case=large_replies|much_output]

costly-command:
  title: One expensive command uses a large share of a node's time
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=costly_command|unusual_command]

connection-flood:
  title: Clients open many connections, possibly one for each request
  visible: while_measured
  confirmed_by: [clients/demanding-client case=flood]

saturated:
  title: A node is saturated by a high rate of ordinary commands
  visible: while_measured
  confirmed_by: [clients/main-thread-occupied case=saturated]

buffers-take-memory:
  title: The buffers of one client use a large share of the memory
  visible: while_measured
  confirmed_by: [memory/main-consumer case=buffers]

keys-take-memory:
  title: Keys with the same name pattern use a large share of the memory
  visible: while_measured
  confirmed_by: [memory/main-consumer case=keys|rest]

connections-leak:
  title: One client keeps opening more connections
  visible: while_measured
  confirmed_by: [clients/demanding-client case=leak]

connections-held:
  title: One client holds most of the connections
  visible: while_measured
  confirmed_by: [clients/demanding-client case=held]

queue-unread:
  title: No worker consumes the jobs in a queue
  visible: while_measured
  confirmed_by: [clients/queue-stuck case=unread|unknown]

queue-grows:
  title: The workers are slower than the producers
  visible: while_measured
  confirmed_by: [clients/queue-stuck case=grows]

group-unread:
  title: A consumer group does not read its stream
  visible: while_measured
  confirmed_by: [clients/queue-stuck case=group_unread]
  suggested_by: [clients/consumer-group-stuck]

group-unacknowledged:
  title: A consumer group reads entries but does not acknowledge them
  visible: while_measured
  confirmed_by: [clients/queue-stuck case=unacknowledged]

consumer-dead:
  title: A consumer is idle, and no other consumer claims its pending entries
  visible: while_measured
  confirmed_by: [clients/queue-stuck case=consumer_idle]

subscriber-behind:
  title: A subscriber reads more slowly than messages are published
  visible: while_measured
  confirmed_by: [memory/main-consumer case=subscriber]

# This file lists the causes that involve the commands that the application sends.

keys-in-several-slots:
  title: A command, transaction or script uses keys in different slots
  confirmed_by: [clients/crossslot-errors, clients/counted-since-start name=CROSSSLOT]
  check:
    - text: Replace KEY_NAME with each key in turn, and compare the slots.
      run: CLUSTER KEYSLOT {KEY_NAME}
  fix:
    - text: Give related keys the same hash tag, as in {{user:7}}:cart and {{user:7}}:name, or send one command for each
        key. For a job queue or session library, put the tag in its key prefix.
    - text: Pass all keys of a script in KEYS.

not-in-cluster-mode:
  title: The application uses a standalone-only command, such as SELECT 1
  check:
    - text: Check whether the application selects a database other than 0.
  fix:
    - text: Use only database 0, and use key prefixes to keep data apart. Roles in a cluster are set with CLUSTER
        REPLICATE, not with REPLICAOF.

command-renamed:
  title: The command was renamed or disabled
  confirmed_by: [clients/setup-mismatch what=no_command]
  suggested_by: [auth/renamed-commands]
  check:
    - text: Look for rename-command in the config file. Managed services disable some commands, such as CONFIG.
  fix:
    - text: Remove the rename-command line for this command from the config file, which takes effect at the next start.
        Alternatively, disable the application feature that sends the command.

server-too-old:
  title: The command requires a newer server version or a module that is not loaded
  confirmed_by: [clients/modules-drift]
  suggested_by: [operations/mixed-versions]
  check:
    - text: Check the server's version and modules. HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS needs 7.0, and
        CLIENT SETINFO needs 7.2.
      run: INFO
  remaining_check:
    - text: Look up which version or module the command needs. HELLO, RESP3 and user names need 6.0, CLUSTER SHARDS
        needs 7.0, and CLIENT SETINFO needs 7.2.

is-a-sentinel:
  title: The address belongs to a Sentinel instead of a data node
  visible: now
  confirmed_by: [clients/setup-mismatch what=sentinel]
  check:
    - text: Check whether the node reports redis_mode:sentinel.
      run: INFO server
  fix:
    - text: Use the Sentinel client of the library, with the name of the master.

library-too-old:
  title: The client library is too old to parse this server's replies
  check:
    - text: Try a newer version of the library. The reply of CLUSTER NODES gained a bus port in 4.0, and the reply of
        CLUSTER SLOTS gained a fourth element in 7.0.
  fix:
    - text: Update the client library.

library-bug:
  title: The client library has a bug
  check:
    - text: If the error occurs only under load or when the topology changes, search the library's changelog for the
        error, and try the latest version.

script-not-loaded:
  title: The script or function is not loaded on the node
  confirmed_by: [clients/script-not-loaded, clients/functions-drift, clients/counted-since-start name=NOSCRIPT]
  check:
    - text: Replace SCRIPT_SHA with the script's SHA1 digest, and check whether the node has the script. Each node has
        its own script cache, which is lost in a restart or failover.
      run: SCRIPT EXISTS {SCRIPT_SHA}
  fix:
    - text: >-
        Send EVAL when EVALSHA returns NOSCRIPT, and load functions on every master. Scripts are cached on each node,
        and lost in a restart or failover.

wrong-type:
  title: The key has a different type than the command expects
  confirmed_by: [clients/counted-since-start name=WRONGTYPE]
  check:
    - text: Replace KEY_NAME with the key, and check its type.
      run: TYPE {KEY_NAME}
  fix:
    - text: Find out what else uses this key name, and use a separate key prefix for each purpose.

command-refused:
  title: The application sends a command that the server can't execute
  confirmed_by: [clients/commands-refused]
  suggested_by: [clients/counted-since-start name=failed]
  check:
    - text: See which command has rejected_calls or failed_calls. If EXEC failed, look for an earlier error in the
        transaction.
      run: INFO commandstats
  remaining_check:
    - text: Look for the server's reply in the log of the application. If EXEC failed, look for an earlier error in the
        transaction.

group-missing:
  title: The stream or its consumer group does not exist
  check:
    - text: Replace KEY_NAME with the stream, and list its groups. A group is deleted with its stream, so the
        application should create it at each start with XGROUP CREATE and MKSTREAM.
      run: XINFO GROUPS {KEY_NAME}

events-are-local:
  title: Keyspace events are local to each node, but the client subscribes on only some masters
  for: cluster
  confirmed_by: [clients/setup-mismatch what=no_subscriber]
  check:
    - text: Check that each master has a subscriber.
      run: CLIENT LIST TYPE pubsub
  remaining_check:
    - text: Check whether the application subscribes on every master, even after a failover.
  fix:
    - text: Subscribe on every master, and again after each failover or reshard. Unlike PUBLISH, keyspace events do not
        travel over the cluster bus.

events-off:
  title: Keyspace events are disabled
  confirmed_by: [clients/setup-mismatch name=notify-keyspace-events]
  check:
    - text: On every node, check that the setting contains K or E, and an event class such as x.
      run: CONFIG GET notify-keyspace-events
  remaining_check:
    - text: This matters only if the application subscribes to channels that begin with __keyspace or __keyevent.
  fix:
    - text: Enable keyspace events on every node. The value Ex publishes the events for expired keys.
    - if: nodes
      on: nodes
      set: notify-keyspace-events Ex

consumer-elsewhere:
  title: Consumers use a different database, key or channel than producers, or do not finish their jobs
  confirmed_by: [clients/messages-not-delivered, clients/consumer-group-stuck]
  check:
    - text: Compare the database, key prefix and channel of producers and consumers.

subscriber-away:
  title: The subscriber was not connected when the message was published
  check:
    - text: Pub/Sub stores nothing. Look for reconnects in the log of the subscriber, and use a stream if no message may
        be lost.
  options: [keepalive]

typed-at-prompt:
  title: A shell command was typed at the redis-cli prompt
  check:
    - text: Check whether you typed the command into redis-cli, whose prompt ends with a port number and ">".
  fix:
    - text: Press Ctrl-D to leave redis-cli, and enter the command in the shell.

title: The server does not recognize a command
kind: server
texts:
  - "unknown command '{command}'"
  - ERR unknown command
  - unknown subcommand
  - NOPROTO
  - "wrong number of arguments for '{command}'"
candidates: [is-a-sentinel, command-renamed, server-too-old]
examples:
  - "ERR unknown command `HELLO`, with args beginning with: `3`"

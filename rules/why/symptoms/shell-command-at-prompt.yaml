title: A server was sent a shell command
kind: server
texts:
  - "unknown command 'redis-cli'"
  - "unknown command 'valkey-cli'"
  - "unknown command 'redis-server'"
  - "unknown command 'valkey-server'"
candidates: [typed-at-prompt]
proves: [typed-at-prompt]
examples:
  - "ERR unknown command 'redis-cli', with args beginning with: '--cluster' 'create'"

title:
  en: A server was sent a shell command
  zh: 服务器收到了一条 shell 命令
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

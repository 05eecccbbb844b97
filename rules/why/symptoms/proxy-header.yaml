title:
  en: The server interprets a PROXY protocol header as a command
  zh: 服务器把 PROXY 协议头当成了命令
kind: server
texts: ["unknown command 'PROXY', with args", ERR unknown command 'PROXY', unknown command 'PROXY' with]
candidates: [proxy-protocol]
proves: [proxy-protocol]
examples:
  - "ERR unknown command 'PROXY', with args beginning with: 'TCP4'"

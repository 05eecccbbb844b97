title: The server interprets a PROXY protocol header as a command
kind: server
texts: ["unknown command 'PROXY', with args", ERR unknown command 'PROXY', unknown command 'PROXY' with]
candidates: [proxy-protocol]
proves: [proxy-protocol]
examples:
  - "ERR unknown command 'PROXY', with args beginning with: 'TCP4'"

title:
  en: The server returns an error for which rcdoctor has no known causes
  zh: 服务器返回了 rcdoctor 没有原因清单的错误
kind: complaint
texts: [ERR, EXECABORT, "server:ResponseError"]
candidates: [command-refused]
examples:
  - ERR value is not an integer or out of range

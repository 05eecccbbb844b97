title:
  en: The server answers with an error that rcdoctor has no list of causes for
  zh: 服务器返回了 rcdoctor 没有原因清单的错误
kind: complaint
texts: [ERR, EXECABORT, "server:ResponseError"]
candidates: [command-refused]
examples:
  - ERR value is not an integer or out of range

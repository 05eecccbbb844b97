title:
  en: The server returns an error that rcdoctor does not recognize
  zh: 服务器返回了 rcdoctor 无法识别的错误
kind: complaint
texts: [ERR, EXECABORT, "server:ResponseError"]
candidates: [command-refused]
examples:
  - ERR value is not an integer or out of range

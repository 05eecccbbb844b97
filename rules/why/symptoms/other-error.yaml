title: The server returns an error that rcdoctor does not recognize
kind: complaint
texts: [ERR, EXECABORT, "server:ResponseError"]
candidates: [command-refused]
examples:
  - ERR value is not an integer or out of range

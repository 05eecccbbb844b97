title: The key holds the wrong type of value (WRONGTYPE)
kind: server
error: WRONGTYPE
texts: [WRONGTYPE, holding the wrong kind of value]
words: [wrongtype]
candidates: [wrong-type]
proves: [wrong-type]
examples:
  - WRONGTYPE Operation against a key holding the wrong kind of value

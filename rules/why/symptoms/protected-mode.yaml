title: The server is in protected mode (DENIED)
kind: server
texts: [running in protected mode]
words: [DENIED, protected mode, 保护模式]
candidates: [protected-mode]
proves: [protected-mode]
settings: [protected-mode, bind]
examples:
  - DENIED Redis is running in protected mode because protected mode is enabled

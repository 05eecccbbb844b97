title: The server does not have the script (NOSCRIPT)
kind: server
error: NOSCRIPT
texts: [NOSCRIPT, no matching script, ERR Function not found]
words: [noscript]
candidates: [script-not-loaded, recent-restart, recent-failover]
proves: [script-not-loaded]
examples:
  - NOSCRIPT No matching script. Please use EVAL.

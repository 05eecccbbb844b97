title: The server is busy with a script (BUSY)
kind: server
error: BUSY
texts: [is busy running a script, is busy running a module command, UNKILLABLE]
candidates: [script-busy, slow-command, other-servers]
settings: [lua-time-limit]
examples:
  - BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.

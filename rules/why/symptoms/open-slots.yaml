title: A slot migration has failed, or has left slots open
kind: server
texts:
  - the following slots are open
  - has slots in migrating state
  - has slots in importing state
  - please fix your cluster problems
  - IOERR error or timeout
  - target instance replied with error
  - BUSYKEY
  - "I'm not the owner of hash slot {slot}"
  - clusterManagerMoveSlot
symptom_of: [migration]
candidates: [slot-open, views-disagree, slots-uncovered, announced-address, password-differs, slow-command]
examples:
  - "[WARNING] The following slots are open: 5461."

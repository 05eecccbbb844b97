title: redis-cli fails with CROSSSLOT while migrating keys
kind: server
texts:
  - "--cluster rebalance ... CROSSSLOT Keys in request don't hash to the same slot"
  - "--cluster reshard ... CROSSSLOT Keys in request don't hash to the same slot"
candidates: [cli-too-old, slot-open]
examples:
  - "redis-cli --cluster reshard 10.0.0.11:7000: CROSSSLOT Keys in request don't hash to the same slot"

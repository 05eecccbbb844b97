title: The keys of a request are in different slots (CROSSSLOT)
kind: server
error: CROSSSLOT
texts:
  - CROSSSLOT
  - don't hash to the same slot
  - attempted to access a non local key
  - keys that do not hash to the same slot
words: [crossslot]
candidates: [keys-in-several-slots]
proves: [keys-in-several-slots]
examples:
  - CROSSSLOT Keys in request don't hash to the same slot

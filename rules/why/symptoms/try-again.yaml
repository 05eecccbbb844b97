title: The keys of a request are split by a slot migration (TRYAGAIN)
kind: server
error: TRYAGAIN
texts: [TRYAGAIN, during rehashing of slot]
words: [tryagain]
symptom_of: [migration]
candidates: [slot-open, other-servers]
examples:
  - TRYAGAIN Multiple keys request during rehashing of slot

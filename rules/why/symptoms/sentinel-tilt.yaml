title: A Sentinel is in TILT mode
kind: server
texts: [tilt mode, +tilt]
candidates: [sentinel-stalls]
examples:
  - "+tilt #tilt mode entered"

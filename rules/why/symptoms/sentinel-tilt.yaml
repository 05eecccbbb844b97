title:
  en: A Sentinel is in TILT mode
  zh: Sentinel 处于 TILT 模式
kind: server
texts: [tilt mode, +tilt]
candidates: [sentinel-stalls]
examples:
  - "+tilt #tilt mode entered"

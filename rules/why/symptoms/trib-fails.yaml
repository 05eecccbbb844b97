title: redis-trib.rb fails to run
kind: server
texts:
  - cannot load such file -- redis
  - redis-trib.rb is not longer available
  - redis requires Ruby version
  - Syntax error, try CLIENT (LIST
words: [redis-trib]
candidates: [trib-outdated]
proves: [trib-outdated]
examples:
  - cannot load such file -- redis (LoadError)

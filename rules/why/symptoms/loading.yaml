title:
  en: The server is loading its dataset (LOADING)
  zh: 服务器正在加载数据（LOADING）
kind: server
error: LOADING
texts: [is loading the dataset in memory]
symptom_of: [process, full_sync]
candidates: [loading, sync-fails, recent-restart, other-servers]
examples:
  - LOADING Redis is loading the dataset in memory

text: before it flushes its Raft log
role: controller
reference: false
reachedBy: [election]
java:
  - releases: '>=5.0.0'
    class: io.openmessaging.storage.dledger.store.file.DefaultMmapFile
    method: flush
    at: INVOKE force ALL

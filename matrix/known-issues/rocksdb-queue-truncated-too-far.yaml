title: With RocksDB queues, a truncation of the log can also remove queue entries of earlier messages.
harm: damaged
role: broker
hits:
  modes: [controller]
  settings:
    storeType: defaultRocksDB
affected: '>=5.2.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.queue.RocksDBConsumeQueueTable#binarySearchInCQ (new in 5.2.0; the same up to 5.3.3 and in 5.5.1)
avoid: null
cause: >-
  The search for the new end of a queue stops at the entry of the first truncated message, before it has found the last entry to keep.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.1/store/src/main/java/org/apache/rocketmq/store/queue/RocksDBConsumeQueueTable.java]
note: >-
  Seen on a single store, with tools/suite/planted/StoreProbe.java; no scenario reproduces it in a cluster. Source patch 25 removes
  it there. The range of releases was derived from the source.

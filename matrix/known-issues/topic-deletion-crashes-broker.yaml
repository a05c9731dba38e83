title: The whole broker process can crash when a topic is deleted while messages for it arrive.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.9.3 <=5.3.0'
seen: []
fixed: 5.3.1
source:
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (writes into mapped memory from 4.9.3 to 5.3.0, and into the file since 5.3.1, where putConsumeQueueDataByFileChannel is true)
avoid:
  text: Check that the producers of a topic have stopped before you delete it.
cause: Deleting a topic unmaps its consume queue files. A thread that writes an entry at that moment accesses unmapped memory, which crashes the JVM with SIGSEGV.
references: [https://github.com/apache/rocketmq/issues/8405, https://github.com/apache/rocketmq/issues/10288]
note: Found in the source; not observed on a release. The second report describes a similar crash on 5.3.3.

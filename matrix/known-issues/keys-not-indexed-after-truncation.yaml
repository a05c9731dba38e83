title: After a replica has truncated its log, the messages that replace the truncated ones cannot be found by key on that replica.
harm: untidy
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.DefaultMessageStore#truncateDirtyFiles (truncates the commit log and the consume queues, but not the key index)
  - org.apache.rocketmq.store.index.IndexService#buildIndex (skips a message whose offset is below the last one in the index)
avoid:
  text: Look the message up by its offsetMsgId. Delivery is not affected.
cause: >-
  The key index still ends at the offset of the last truncated message. New messages below that offset are treated as already indexed,
  and get no entry. This becomes visible when the replica becomes master.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/index/IndexService.java]
note: Found in the source; not observed on a release. Releases before 5.1.4 do not write the log line that a run uses to recognize the issue.
shows:
  - log: 'reset reput from offset to'
    failure:
      - { kind: violation, check: [index], id: [key-lookup] }
  - in: audit
    log: 'reset reput from offset to'
    failure:
      - { check: [index], id: [key-lookup] }

title: After a DLedger broker is killed, its older messages cannot be found by key or id.
harm: untidy
role: broker
hits:
  modes: [dledger]
affected: '>=4.5.0 <=5.1.4'
seen: [4.9.7]
fixed: 5.2.0
source:
  - org.apache.rocketmq.store.dledger.DLedgerCommitLog#recoverAbnormally (up to 5.1.4 it reindexes no messages)
  - org.apache.rocketmq.store.index.IndexService#load (deletes the last file of the index after a crash)
avoid:
  text: Stop brokers with mqshutdown. Delivery is not affected, and you can still look up a message by the offsetMsgId that its producer received.
cause: >-
  A broker that was killed deletes the index file that it was writing. Other brokers rebuild it from the last files of their log. A
  DLedger broker rebuilds it only from the end of its consume queues.
references: [https://github.com/apache/rocketmq/issues/7477, https://github.com/apache/rocketmq/pull/7599]
shows:
  - log: 'enableDLegerCommitLog=true[^]*delete file\S* \S+/index/\d+ OK'
    failure:
      - { kind: violation, check: [index], id: [key-lookup] }
  - in: audit
    log: 'enableDLegerCommitLog=true[^]*delete file\S* \S+/index/\d+ OK'
    failure:
      - { check: [index], id: [key-lookup] }

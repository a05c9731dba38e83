title: After a broker is killed, messages older than its last commit log files cannot be found by key.
harm: untidy
breaks: [CTL-OPS-10]
role: broker
hits:
  modes: [controller, fixed-roles, single]
affected: '>=4.0.0 <=5.5.1'
seen: [5.1.0, 5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.index.IndexService#load (deletes the last file of the index after a crash, from 4.0.0 to 5.5.1)
  - org.apache.rocketmq.store.CommitLog#isMappedFileMatchedRecover (looks at the index only with messageIndexSafe; since 5.5.0 in IndexService)
avoid:
  text: Set messageIndexSafe=true; startup after a crash then takes longer. Delivery is not affected, and you can still look up messages by offsetMsgId.
  fromSource: true
cause: >-
  A broker that was killed deletes the index file that it was writing. It reindexes messages only from the commit log file that contains
  its checkpoint, but one index file covers many commit log files.
upstream: 8007
references: [https://github.com/apache/rocketmq/issues/8007, https://github.com/apache/rocketmq/issues/3868]
proof:
  scenario: slave-with-many-files-elected
  on: 5.3.3
shows:
  - scenarios: [slave-with-many-files-elected]
    steps: [finds messages by key]
    log: 'delete file\S* \S+/index/\d+ OK'
    failure:
      - { kind: violation, check: [index], id: [key-lookup] }
    sometimes: true
  - log: 'delete file\S* \S+/index/\d+ OK'
    failure:
      - { kind: violation, check: [index], id: [key-lookup] }
  - in: audit
    log: 'delete file\S* \S+/index/\d+ OK'
    failure:
      - { check: [index], id: [key-lookup] }
note: The scenario shows it on 5.1.0 and 5.3.3. On 5.5.0 the scenario can pass, but the keys were missing after a campaign and after all brokers were killed.

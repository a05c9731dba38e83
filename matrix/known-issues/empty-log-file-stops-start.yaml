title: After a crash, a broker can refuse to start, because its last commit log file has length 0.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, single]
affected: '>=4.0.0 <=5.1.2'
seen: []
fixed: 5.1.3
source:
  - org.apache.rocketmq.store.MappedFileQueue#doLoad (deletes such a file since 5.1.3)
avoid:
  text: Check that the last file in store/commitlog has length 0.
  procedures:
    remove-empty-log-file: If that file is empty
    resync-replica: If another replica is master
cause: >-
  A new file is created first and sized afterwards. After a crash in between, the broker rejects the file because of its length.
upstream: 6904
references: [https://github.com/apache/rocketmq/issues/6904]
requirement: CTL-REG-40
proof:
  scenario: empty-log-file
shows:
  - log: 'commitlog/\d+\s0 length not matched'
    failure:
      - { kind: process-exit }

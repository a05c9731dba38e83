title: After a crash, a broker can refuse to start because the last file of a consume queue is empty.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.4.0'
seen: []
fixed: 5.5.0
source:
  - org.apache.rocketmq.store.ConsumeQueue#correctMinOffset (reads before the start of an empty file up to 5.4.0)
avoid: null
cause: At startup, the broker reads the last entry of each queue. A file that was created just before the crash has no entries, and the resulting exception aborts the startup.
upstream: 9728
references: [https://github.com/apache/rocketmq/issues/9728, https://github.com/apache/rocketmq/issues/10108]
requirement: CTL-REG-41
proof:
  scenario: empty-queue-file
shows:
  - log: 'IllegalArgumentException[^]{0,1000}ConsumeQueue\.correctMinOffset'
    failure:
      - { kind: process-exit }

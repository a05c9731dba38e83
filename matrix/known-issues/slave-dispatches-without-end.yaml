title: After a failover, the old master can take more than a minute to get back in sync.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.3.2 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.store.DefaultMessageStore.ReputMessageService#doReput (5.3.2 and 5.3.3 check once, before the loop, whether there is more to dispatch; 5.3.1 and 5.3.4 check in every iteration)
avoid: null
cause: >-
  If a slave's log extends beyond the confirm offset, its dispatcher thread never leaves its loop. To truncate the log, the broker first
  stops that thread, and gives up waiting for it only after 90 s. A shutdown waits just as long.
upstream: 9811
references: [https://github.com/apache/rocketmq/issues/9811, https://github.com/apache/rocketmq/pull/9812]
shows:
  # The broker is still waiting for the dispatcher thread to stop, or has just given up after 90 s.
  - log: 'shutdown thread\[ReputMessageService\](?![^]*join thread\[ReputMessageService\])|join thread\[ReputMessageService\], elapsed time: 9\d{4}ms'
    failure:
      - kind: timeout
        id: [group-online, replica-logs-equal, in-sync-state-set, upgraded-in-sync-state-set, about-to-join-sync-state-set]
      - { kind: assertion, id: [process-stops] }
proof:
  scenario: slow-master-replaced
requirement: CTL-REG-25
note: >-
  In 3 of 4 planned switches under traffic on 5.3.3, on a busy machine, the old master stayed out of sync for more than 80 s. A pair then
  has one copy. After the 90 s, the broker can start a second dispatcher while the first still runs. Once, after a partition, a queue then lacked an
  entry although it was in sync. That the two threads caused this is not proven, so the lab reports it as unexplained.

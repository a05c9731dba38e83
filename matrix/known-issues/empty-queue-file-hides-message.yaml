title: After a power loss, a consume queue that had just begun a file can omit one later message, although the replica counts as in sync.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ConsumeQueue#truncateDirtyLogicFiles (checks the size of every unit of a file but the first)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (drops an entry whose position is taken)
avoid: null
cause: >-
  A queue file whose first entry was never flushed has only zeros. If recovery does not write that entry again, the truncation that follows
  takes the zeros for an entry. The queue is then one entry too long, and drops a later one with "Build consume queue repeatedly". The
  logs are equal, so the gap shows only when the replica serves consumers. A pull that reaches the entry of zeros gets no response.
analysis:
  history:
    - A replica stores the first message of a queue file, and loses power before it has flushed the message or the file.
    - Recovery leaves an entry of zeros in that file. The replica copies the message again, and rejoins the SyncStateSet.
    - The position of a later entry is taken, so the replica drops it. Once the replica is elected, consumers do not get that message.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ConsumeQueue.java]
searched: 2026-12-30
proof:
  scenario: power-loss-after-new-queue-file
shows:
  - scenarios: [power-loss-after-new-queue-file]
    steps: [delivers the direct messages]
    loses:
      atMost: 1
      # The queue drops a message that was sent after the slave's return, never the one that began the file.
      sent: { from: 'Receive slave handshake(?![^]*Receive slave handshake)', to: '$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  # Recovery logs the length of each queue, which is 0 for such a file.
  - log: 'recover current consume queue over \S+/(WorkloadQuiet)/(\d+)/0+ 0\n[^]*Build consume queue repeatedly.* Topic: \1 QID: \2 Diff: -20\b'
    failure:
      - { kind: violation, check: [replica-queues], id: [gap], fields: { topics: WorkloadQuiet, after: '.*power-loss.*' } }
  # After a power loss, recovery finds no entry in the last file of a queue.
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The power loss reverts (\S+/consumequeue/Workload\w+/\d+/0*(\d+))\n[^]*?recover current consume queue over \1 \2\n']
  - in: search
    failure: [{ check: [replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['recover current consume queue over \S+/([^/\s]+)/(\d+)/0*(\d+) \3\n[^]*Build +consume queue repeatedly.* Topic: \1 QID: \2 ']
note: >-
  The range covers controller mode only. The other modes have the same code, and so has 4.9.7. RocksDB queues have no such files.
  Until the queue has dropped an entry, the log does not prove this cause, and the lab reports a gap at offset 0 as unexplained.
audit:
  leavesDamage: true

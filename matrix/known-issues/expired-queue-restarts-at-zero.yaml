title: A replica that joined after all messages of a queue had expired starts that queue at offset 0 as master, and the other replicas drop the new messages.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.queue.ConsumeQueueStore#recoverOffsetTable (takes the next offsets from the local store only; read in 5.5.1)
  - org.apache.rocketmq.store.ConsumeQueue#putMessagePositionInfo (drops an entry whose position is taken)
avoid:
  text: After you add, refill or rebuild a replica, send one message to every queue whose messages have all expired, and let the replica copy it before it can become master. Consumers get that message. Clients cannot send to system queues.
ownServer: >-
  A new slave copies the ends of such queues from its master (reference-impl/broker/slave/metadata-copy.ts).
cause: >-
  A replica builds its queues from the commit log that it copies, so it has no queue for messages that expired earlier. The same holds after
  its queues were rebuilt. As master, it gives the queue's next messages the offsets 0, 1, 2. The other replicas still have the old end of
  the queue. They append the first, and log "Build consume queue repeatedly" instead of adding the others, up to that end. After the next
  failover, consumers do not get these messages. By the source, a consumer at the old end can skip them even without a failover.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/queue/ConsumeQueueStore.java]
searched: 2026-12-30
proof:
  scenario: expired-queue-on-new-replica
shows:
  - scenarios: [expired-queue-on-new-replica]
    steps: [delivers the direct messages]
    loses:
      sent: { from: 'Begin to change to master.*new Epoch:(?!1\b)', to: 'Begin to change to slave' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  # The queue ends with the five new messages, as if the three expired ones had never existed.
  - scenarios: [consumer-of-expired-queue]
    steps: [a consumer that continues at offset]
    failure:
      - { kind: assertion, id: [consumer-continues], fields: { queueEnd: '5' } }
  # The scenario has seen the replica copy the last file, which happened to have no message of one queue.
  - scenarios: [sync-from-last-file-after-events]
    sometimes: true
    failure:
      - { kind: violation, check: [slave-ends], fields: { lacks: whole queues } }
  - log: 'delete file\[REF:0\] \S+/commitlog/'
    failure:
      - { kind: violation, check: [replica-queues], id: [restarted] }
  - in: search
    failure: [{ check: [replica-queues], id: [restarted] }]
    logs: ['delete file\[REF:0\] \S+/commitlog/']
  - in: search
    failure: [{ check: [replica-queues], fields: { topics: WorkloadQuiet } }, { check: [order-within-queue, one-value-per-place, no-skip, no-acknowledged-loss] }]
    logs: ['Restarts with .*(queues|log) missing', 'delete file\[REF:0\] \S+/commitlog/\d+ OK, W:[1-9]']
    loses: { traits: [in-log], atMost: 10 }
note: >-
  It needs a queue without a message in the log that the replica copies: by default, none for 72 hours. A replica with syncFromLastFile
  lacks such queues too, and by the source, forced cleaning of a full disk has the same effect. The scenario lost nothing without the expiry, or with one message before the election
  (one run each). A fix needs a new step, in which a slave asks for the ends of the master's queues before it can be elected.
audit:
  leavesDamage: true

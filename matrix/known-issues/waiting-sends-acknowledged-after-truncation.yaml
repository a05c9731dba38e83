title: A master that is replaced and soon elected again can acknowledge messages that were truncated meanwhile.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.GroupTransferService#doWaitTransfer (compares offsets only, from 5.0.0 to 5.5.1; no change of role empties its list)
avoid:
  text: After you have elected another master, wait longer than slaveTimeout (3 seconds by default) before you elect the old one again.
  fromSource: true
ownServer: >-
  Fails waiting sends with FLUSH_SLAVE_TIMEOUT when the role changes (reference-impl/broker/send/acknowledgements.ts).
cause: >-
  A send waits until the slaves have reached its offset, and keeps waiting when its broker becomes a slave. If the broker is master again
  within slaveTimeout, slaves reach that offset with different messages, and the send is treated as replicated.
analysis:
  history:
    - A is master. It has stored a message that ends at offset 100, and the send waits for B, which is at 90.
    - An operator elects B. A becomes a slave and truncates its log to 90, but the send keeps waiting.
    - A is elected again within `slaveTimeout`, which is 3 s by default. Other messages fill the log, and B reaches offset 100.
    - The waiting send sees that offset, and gets `SEND_OK`. No replica has its message.
  reproduction: |-
    The scenario raises `slaveTimeout` to widen the window.
  fixLimits: >-
    The rules keep the epochs of waiting sends in a map, which costs time in every mode. The epoch belongs in the request, and should be
    read at the append.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ha/GroupTransferService.java]
searched: 2026-12-30
proof:
  scenario: master-returns-while-sends-wait
  hiddenBy: [lone-master-acknowledges]
shows:
  - loses:
      inFlightAt: [Begin to change to slave, Begin to change to master]
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
      - { kind: timeout, id: [acknowledged-delivered] }
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: [The log is truncated]
    loses: { inFlightAt: [Begin to change to slave, Begin to change to master] }
note: Observed with 16 lost messages each time. With inSyncReplicas=2 instead of allAckInSyncStateSet, the same code applies; that was found in the source, not observed.

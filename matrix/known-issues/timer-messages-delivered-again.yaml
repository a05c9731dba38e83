title: After a failover, the timer messages of the last seconds are delivered again, and recalled ones can also be delivered.
harm: doubled
breaks: [CTL-PND-02]
role: broker
hits:
  modes: [controller, dledger]
  settings:
    timerWheelEnable: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTimerCheckPoint (added in 5.0.0; the same from 5.2.0 to 5.5.1)
  - org.apache.rocketmq.broker.controller.ReplicasManager#handleSlaveSynchronize (calls it every 3 s)
avoid:
  text: Make consumers ignore duplicate messages.
ownServer: >-
  Finds the earlier deliveries in its log (reference-impl/broker/timer/previous-deliveries.ts). It honours recalls after downtime too
  (reference-impl/broker/timer/slot.ts).
cause: >-
  A slave fetches its master's timer progress every 3 s. A new master resumes from the progress that it fetched last, and a master that
  is shutting down keeps delivering after it has closed its ports. A message that is overdue when the new master reads it again is
  delivered at once, without a check for a recall.
references: [https://github.com/apache/rocketmq/pull/4733]
proof:
  scenario: timers-failover
shows:
  - log: 'Begin to change to master, .* new Epoch:([2-9]|\d\d)'
    failure:
      - { kind: violation, check: [timer-once], undisturbed: true }
  # A new master treats the record of a recall as an overdue message, instead of applying it.
  - scenarios: [timers-failover, pending-master-hangs]
    steps: [every timer message is delivered once]
    logs: ['Begin to change to master, .* new Epoch:([2-9]|\d\d)', Trying do put delete timer msg]
    failure:
      - { kind: violation, check: [timer-once, recalled-never] }
    sometimes: true
note: Observed in controller mode; for DLedger, found in the source.

title: While an operator elects another master, the old one can acknowledge a message that the new one lacks.
harm: lost
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#needHandleHA (the same from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.broker.controller.ReplicasManager#changeToSlave (sets the role before it stops anything else)
avoid:
  text: Stop the producers of the group while you elect another master.
cause: >-
  A send checks the broker's role twice. If the broker becomes a slave in between, the first check accepts the message, and the second
  concludes that no slave has to confirm it.
analysis:
  breaks: CTL-BRK-14
  history:
    - A is master, and admits a message.
    - An operator elects B, and A sets its role to `SLAVE`.
    - A stores the message. A slave needs no confirmation from other replicas, so the send gets `SEND_OK` at once.
    - B never receives the message.
  reproduction: |-
    The window is short, so the scenario holds the send between steps 1 and 3. Without that, the loss was seen twice, each time one message.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/CommitLog.java]
proof:
  scenario: replaced-while-storing
shows:
  # This scenario holds the message until the change of role is complete.
  - scenarios: [replaced-while-storing]
    steps: [no acknowledged message is lost]
    loses:
      inFlightAt: [Begin to change to slave]
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  - loses:
      inFlightAt: [Begin to change to slave]
      acknowledged: { from: Begin to change to slave, to: Change ha to slave success }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
      - { kind: timeout, id: [acknowledged-delivered] }
note: Without a failpoint, the loss was observed twice, each time one message that was acknowledged within 80 ms after the election.

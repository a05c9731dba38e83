title: A replica that has lost its commit log copies it again, but leaves the older messages out of its queues.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#recoverNormally (like recoverAbnormally, corrects the confirm offset only if there are log files)
  - org.apache.rocketmq.store.DefaultMessageStore#load (takes the confirm offset from the checkpoint since 5.1.1)
avoid:
  text: Check the store before you start a replica, and do not start one that lacks only the commit log.
  procedures:
    resync-replica: If another replica is master
cause: >-
  Recovery without log files discards the consume queues, but keeps the confirm offset of the checkpoint. Dispatching starts at that offset,
  so the copied messages below it get no queue entry. The logs are equal, and the gap shows only when the replica serves consumers.
analysis:
  history:
    - A slave returns without its commit log, but with its checkpoint.
    - It copies the whole log, and dispatches only what follows its old confirm offset.
    - It is elected, and consumers do not get the older messages.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/CommitLog.java]
searched: 2026-12-30
proof:
  scenario: new-log-disk
shows:
  - scenarios: [new-log-disk]
    steps: [no acknowledged message is lost]
    loses:
      traits: [in-log, edge, former-master]
      acknowledged: { from: 'Begin to change to master.*new Epoch:1\b', to: '$' }
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
  - log: 'boot success[^]*The commitlog files are deleted'
    failure:
      - { kind: violation, check: [replica-queues], id: [gap, behind], fields: { after: '.*\blog missing.*' } }
  - in: search
    failure: [{ check: [replica-queues], id: [gap, behind] }]
    logs: ['Restarts with .*log missing[^]*The commitlog files are deleted']
    ofDamaged: true
audit:
  leavesDamage: true

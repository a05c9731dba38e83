title: A SyncStateSet change that is delayed across a master's restart is still accepted, so the master can wait for too few replicas.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#alterSyncStateSet
avoid: null
ownServer: >-
  Refuses it, since the master's registration gave the set a new epoch (reference-impl/controller/requests/broker-ids.ts).
cause: >-
  The controller compares only the epochs, and a quick restart changes neither.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/impl/manager/ReplicasInfoManager.java]
proof:
  scenario: late-proposal
shows:
  - scenarios: [late-proposal]
    steps: [no message is lost that the settings protect]
    loses:
      traits: [tail, former-master]
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place] }
note: >-
  It needs no power loss, and allAckInSyncStateSet=true with SYNC_FLUSH does not prevent it. The scenario forces the timing, so no rate is known.
  Source patch 15 begins a new master epoch at each restart, and the patched 5.5.1 lost nothing in one run.

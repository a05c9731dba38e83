title: A replica that lacks acknowledged messages can lead although another in-sync replica has them. That one then deletes its copy.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller]
  settings:
    flushDiskType: ASYNC_FLUSH
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.controller.elect.impl.DefaultElectPolicy#tryElect
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate
avoid:
  text: Set both allAckInSyncStateSet=true and flushDiskType=SYNC_FLUSH, so that a restarted master has its messages.
  fromSource: true
ownServer: >-
  After a power loss, restores its log before it leads (reference-impl/broker/role/power-loss-recovery.ts).
cause: >-
  A master that lost unflushed messages with its power stays master if it returns before an election. An election compares only the
  offsets of the last heartbeats, so it can choose a slave that has lost messages in the same way. In both cases, the slaves truncate their logs to the master's.
analysis:
  history:
    - Master A acknowledges messages that slave B has too, and loses power before it flushes them.
    - A returns without them, before B is elected.
    - B connects to A, and truncates the only copy.
  fixLimits: >-
    With [patch 39](../patches.md#known-limits), A first copies what it lacks. The loss remains if B stays unreachable, because waiting for
    it could stop the group for good.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/elect/impl/DefaultElectPolicy.java]
proof:
  scenario: master-resumes-with-shorter-log
shows:
  - loses:
      traits: [copy-discarded]
    settings: {}
    failure:
      - { kind: violation, check: [no-acknowledged-loss, timer-delivered, committed-delivered, pop-delivered] }
  # The shorter log is that of a slave, which is elected.
  - loses:
      traits: [tail, erased-on-successor]
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays] }
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: [The log is truncated]
    serverSettings: { flushDiskType: null }
    loses: { traits: [copy-discarded] }
  # A patched broker leads although it could not ask another replica for the end of its log.
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: ['The power loss reverts \S+/commitlog/(?:(?!Begin to change)[^])*?Cannot restore the end of the log(?:(?!Restored the log|Receive handshake)[^])*?Begin to change to master']
    serverSettings: { flushDiskType: null }
    checksBack: 2
    loses: { traits: [tail, former-master] }
audit:
  leavesDamage: true
note: >-
  The range of releases was derived from the source. The election matters only with three
  or more replicas and without allAckInSyncStateSet. It cost one message in the final audit of slaves-catch-up-without-controller on 5.5.1.

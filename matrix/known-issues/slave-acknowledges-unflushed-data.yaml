title: With SYNC_FLUSH, a slave acknowledges messages before they are on its disk, so it can lack them after a power loss.
harm: lost
breaks: [CTL-BRK-14, CTL-PAR-10]
role: broker
hits:
  modes: [controller, fixed-roles]
  settings:
    flushDiskType: SYNC_FLUSH
affected: '>=4.0.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.DefaultHAClient#reportSlaveMaxOffsetPlus (also AutoSwitchHAClient#reportSlaveMaxOffset, and HAService in 4.x)
avoid:
  text: After a power loss of both replicas, start the former master first.
ownServer: >-
  Flushes before it acknowledges (reference-impl/ha/auto-switch-slave.ts).
cause: >-
  A slave reports the end of what it has written, not of what it has flushed.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ha/DefaultHAClient.java]
proof:
  scenario: slave-first-after-power-loss
shows:
  - scenarios: [slave-first-after-power-loss]
    steps: [no acknowledged message is lost]
    loses:
      traits: [tail]
      acknowledged: { from: 'Begin to change to master.*new Epoch:1\b', to: 'Begin to change to slave|$' }
    failure:
      # A consumer may have received a message before it was lost.
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays] }
    sometimes: true
  - loses:
      traits: [tail, erased-on-successor]
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays] }
  # A slave, or a master that has just been one, loses the end of its log, and leads without copying it again.
  - in: search
    failure: [{ check: [one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['(Receive handshake|Slave report current offset)[^]*The power loss reverts \S+/commitlog/(?:(?!The check has passed)[^])*?Begin to change to master']
    checksBack: 3
    loses: { traits: [tail, former-master] }
sometimes: true
note: >-
  The range of releases was derived from the source.
  Without a slow disk, both-replicas-lose-power can lose the last few messages that the slave has acknowledged. With a slow
  disk, its last faults lost 41 messages on 5.3.3, and none when the slave flushed before each report (one run each).

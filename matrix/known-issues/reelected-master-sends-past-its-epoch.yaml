title: If a busy master is elected again, a slave can stop replicating, and sends that wait for it time out.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.3.4 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#changeToMasterWhenLastRoleIsMaster
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.AbstractWriteSocketService#transferToSlave
avoid:
  text: Restart the slave that logs NegativeArraySizeException.
cause: A master that keeps its role goes on replicating while it records its new epoch.
analysis:
  history:
    - The master reads the end of its log, as the start of the epoch.
    - Before it records that, it stores another message and sends it to a slave.
    - It cuts the next frame at the start of the epoch, which gives a negative length. The slave fails on that frame again and again, but stays connected.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.1/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAConnection.java]
searched: 2027-01-01
proof:
  scenario: reelected-while-replicating
shows:
  # The slave has kept its connection since the election.
  - log: &connected "master doesn't change(?:(?!Begin to change to|connect to master)[^])*NegativeArraySizeException"
    failure:
      - { kind: timeout, id: [replica-logs-equal] }
  - scenarios: [controller-faults]
    steps: [the cluster recovers once all faults are cleared]
    log: *connected
    failure:
      - { kind: timeout }
    sometimes: true
sometimes: true
note: >-
  Without a forced delay, stock stores in one JVM stalled in 4 of 1,355 re-elections, and patched ones in none of 3,802. A similar race leaves a
  slave in an old epoch. The workaround and the first affected release were derived from the source.

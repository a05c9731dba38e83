title: A replica whose commit log alone is restored from a snapshot can keep messages that a failover had removed, and still counts as in sync.
harm: damaged
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#doTruncate (compares epochs and lengths, not bytes, from 5.0.0 to 5.3.3 and in 5.5.1)
avoid: null
cause: >-
  A snapshot of a master has messages that no slave got. The broker truncates them after a failover, and records the next epoch at that
  offset. If only the log is then rolled back, the epoch file assigns the old messages to the new epoch, and the broker keeps them.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAClient.java]
searched: 2026-12-31
shows:
  - log: 'truncate dirty files to (\d+)\n(?![^]*truncate dirty files to)[^]*last shutdown abnormally[^]*local epoch entries is .*startOffset=\1,'
    failure:
      - { kind: violation, check: [replica-log], id: [differs], fields: { after: '(?!.*epoch file).*log older.*' } }
  - in: search
    failure: [{ check: [replica-log], id: [differs] }, { check: [recovery], id: [sync-state-set] }]
    logs: ['The log is truncated[^]*Restarts with its log older']
note: >-
  The search saw it once, on an earlier patched build. The cause is read from that run's logs, and was not proven by removing it. RocketMQ does not
  promise that the parts of a store can be restored separately. 5.0.0 does not log the lines by which the lab recognizes it.

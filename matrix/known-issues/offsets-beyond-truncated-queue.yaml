title: With allAckInSyncStateSet=false, consumers can skip messages that were acknowledged after a failover.
harm: lost
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: false
affected: '>=5.2.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#getConfirmOffset (confirms the whole log without allAckInSyncStateSet, from 5.2.0 to 5.3.3 and in 5.5.1)
avoid:
  text: Set allAckInSyncStateSet=true on every broker.
  settings:
    allAckInSyncStateSet: true
  fromSource: true
ownServer: >-
  A new master that lacks consumed messages moves the copied offsets back (reference-impl/broker/slave/metadata-copy.ts), within the limits
  in docs/development/server.md.
cause: >-
  The master delivers messages that no slave has, and consumers commit their offsets. A failover truncates those messages, but not the
  offsets. On a master that has such an offset, as its own or as a copy, new messages get the positions that consumers have already passed.
references: [https://github.com/apache/rocketmq/issues/4771]
note: >-
  The report describes the same effect after an unclean election. The search saw it once, with a POP consumer on an earlier patched build. The cause is read from that run's records and from unpatched code, and was
  not proven by removing it. With allAckInSyncStateSet=true, lone-master-gives-out-unconfirmed remains.
shows:
  - in: search
    failure: [{ check: [no-skip, retry-delivered, pop-delivered] }]
    logs: [The log is truncated]
    serverSettings: { allAckInSyncStateSet: null }
    loses: { traits: [in-log], atMost: 200 }

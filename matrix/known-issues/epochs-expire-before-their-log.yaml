title: An empty slave cannot copy the log for a minute or more if its master was restarted while it expired log files.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.DefaultMessageStore.CleanCommitLogService#deleteExpiredFiles (drops the epochs of a file that it could not delete, from 5.0.0 to 5.3.3 and in 5.5.1)
  - org.apache.rocketmq.store.DefaultMessageStore#isOffsetAligned (never releases the file that it reads)
avoid: null
cause: >-
  A slave that truncates its log leaks a reference to that log file, so expiry deletes the file at least two minutes after its first attempt.
  If it has just deleted an earlier file, it drops the epochs that end in both at once. After a restart in between, the log begins before the
  first epoch. The broker then finds no epoch for an empty slave, and sends it a wrong length, until the file expires again.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/DefaultMessageStore.java]
searched: 2026-12-31
shows:
  - log: 'destroy mapped file\[REF:[1-9]\d*\] \S+/commitlog/0*([1-9]\d*) Failed[^]*Failed to find an epochEntry to match nextTransferFromWhere \1\b'
    failure:
      - { kind: timeout, fields: { lacks: sync-state-set } }
note: The search saw it once, on an earlier patched build. The cause is read from that run's logs and from unpatched code, and was not proven by removing it.

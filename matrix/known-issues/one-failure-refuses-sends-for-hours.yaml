title: After one unexpected failure while it writes a message, a broker refuses all messages for almost three hours.
harm: late
role: broker
hits:
  modes: [controller, fixed-roles, single]
affected: '>=4.0.0 <=4.9.2 || >=5.0.0 <=5.4.0'
seen: []
fixed: 5.5.0
source:
  - org.apache.rocketmq.store.CommitLog#asyncPutMessage (clears beginTimeInLock after a failure too in 4.9.3 to 4.9.8 and since 5.5.0)
  - org.apache.rocketmq.store.DefaultMessageStore#isOSPageCacheBusy
avoid:
  text: Restart the broker when it answers every send with "system busy" although it has no load.
cause: The start time of a write is not cleared if the write throws an exception. The broker then considers its disk busy and writes nothing until that timestamp is 10,000 seconds old.
references: [https://github.com/apache/rocketmq/issues/3459, https://github.com/apache/rocketmq/pull/10067]
note: Found in the source; not observed on a release. 4.9.3 to 4.9.8 contain the fix, but 5.0.0 does not.

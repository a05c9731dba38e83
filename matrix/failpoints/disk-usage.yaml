text: when it checks its disk usage
role: broker
reference: false
reachedBy: []
java:
  - releases: '>=4.9.0'
    class: org.apache.rocketmq.common.UtilAll
    method: getDiskPartitionSpaceUsedPercent
    # 4.9.x also runs isSpaceFull every 10 s, which would mark the disk as writable again. That caller is one stack frame further up.
    if: callerMatches("isSpace(ToDelete|Full)", 2)
    returns: '1.0'

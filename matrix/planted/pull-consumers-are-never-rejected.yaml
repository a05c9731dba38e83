harm: A broker with rejectPullConsumerEnable serves the pulls of every group.
changes:
  - file: reference-impl/broker/groups/system-groups.ts
    from: "return group.startsWith(systemGroupPrefix) ||"
    to: "return true ||"
noticedBy: [requests-about-pulls]

harm: "After the leading controller died the other two never agree on a new one: from then on no broker group gets a new master."
changes:
  - file: reference-impl/raft/member.ts
    from: |-
      this.role = 'CANDIDATE';
          this.leaderId = null;
    to: |-
      this.role = 'CANDIDATE';
noticedBy:
  - failover-after-controller-loss
  - leader-killed
proves: [CTL-BRK-03, CTL-BRK-10]

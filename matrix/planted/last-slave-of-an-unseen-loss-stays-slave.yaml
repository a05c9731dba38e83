harm: A group of two whose master was lost while no controller was there stays without a master.
changes:
  - file: reference-impl/controller/elections.ts
    from: |-
      if (living.length > 0 && !living
    to: |-
      if (living.length > 1 && !living
noticedBy:
  - failover-after-controller-returns
proves: [CTL-DEP-06, CTL-RIP-01]

harm: A slave that loses power just after its election does not wait for the former master, which has the only copy of acknowledged messages.
changes:
  - file: reference-impl/broker/role/power-loss-recovery.ts
    from: |-
      (peer.isInSync || needsAll)
    to: |-
      (peer.isInSync && !needsAll)
noticedBy:
  - elected-slave-loses-power

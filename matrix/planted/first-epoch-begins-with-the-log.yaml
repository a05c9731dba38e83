harm: In an upgrade every slave throws its whole log away, and copies it anew.
changes:
  - file: reference-impl/ha/epochs.ts
    from: |-
      if (last?.epoch === epoch && last.startOffset <= endOffset) return last.startOffset;
    to: |-
      if (last === undefined) endOffset = 0; if (last?.epoch === epoch && last.startOffset <= endOffset) return last.startOffset;
noticedBy:
  - upgrade-two-groups
says: copied the whole log again
proves: [CTL-UPG-03, CTL-UPG-08]

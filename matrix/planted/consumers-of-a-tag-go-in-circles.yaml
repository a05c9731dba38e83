harm: Consumers that ask for some tags get messages again and again, and never pass a long row of other ones.
changes:
  - file: reference-impl/store/reads/get-messages.ts
    from: |-
      nextBeginOffset: next,
    to: |-
      nextBeginOffset: offset + records.length,
noticedBy:
  - master-replaced/killed
says: back to messages that they have passed

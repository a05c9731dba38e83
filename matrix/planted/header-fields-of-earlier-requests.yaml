harm: "Now and then a broker reads a time or an offset of an earlier request instead of the one that was sent: messages are stored with a wrong birth time, and consumer offsets jump."
changes:
  - file: reference-impl/remoting/text-cache.ts
    from: |-
      for (let i = 0; i < length; i++) if (known
    to: |-
      for (let i = 0; i < Math.min(length, 8); i++) if (known
noticedBy:
  - slaves-catch-up-without-controller
says: with a different born timestamp

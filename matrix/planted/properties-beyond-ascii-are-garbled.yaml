harm: Tags, keys and properties with letters beyond ASCII arrive as other letters.
changes:
  - file: reference-impl/message/record.ts
    from: |-
      bytes.write(message.properties, next + 2);
    to: |-
      bytes.write(message.properties, next + 2, 'latin1');
noticedBy:
  - master-replaced/killed
says: with different properties

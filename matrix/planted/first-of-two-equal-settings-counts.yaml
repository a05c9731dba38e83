harm: A line that an operator adds at the end of a configuration file has no effect, when the file has that key already.
changes:
  - file: reference-impl/config/apply.ts
    from: |-
      else values[pair.key] = value;
    to: |-
      else values[pair.key] ??= value;
noticedBy:
  - duplicate-key-in-file
says: not 90

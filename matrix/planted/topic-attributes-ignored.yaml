harm: A broker accepts a topic's attributes, and stores none of them.
changes:
  - file: reference-impl/broker/topics/attributes.ts
    from: changes.set(key, value ?? '');
    to: ''
noticedBy: [requests-about-topics]

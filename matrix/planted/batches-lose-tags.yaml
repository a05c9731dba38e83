harm: Consumers that ask for a tag never get what producers send in batches.
changes:
  - file: reference-impl/broker/send/message-builder.ts
    from: |-
      properties: joinProperties(properties, shared.properties) });
    to: |-
      properties: joinProperties(properties.replace(/(^|\u0002)TAGS\u0001[^\u0002]*/, ''), shared.properties) });
noticedBy:
  - master-replaced/killed
says: batched messages arrived without their tags

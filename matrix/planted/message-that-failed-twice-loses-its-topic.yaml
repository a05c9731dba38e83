harm: A consumer that fails twice on a message gets it the next time under the name of a retry topic, which its code does not know.
changes:
  - file: reference-impl/broker/send/send-back.ts
    from: |-
      if (!properties.has('RETRY_TOPIC')) properties.set('RETRY_TOPIC', message.topic);
    to: |-
      properties.set('RETRY_TOPIC', message.topic);
noticedBy:
  - features/pending/retries.feature
says: retried with a different topic

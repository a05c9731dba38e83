harm: An operator who gives a topic more queues takes its message type away, and producers send what it was not made for.
changes:
  - file: reference-impl/broker/topics/handlers.ts
    from: |-
      const known = broker.topics.get(topic.topicName)?.attributes ?? null;
    to: |-
      const known = null;
noticedBy:
  - master-replaced/killed

harm: A broker refuses a system topic although validateSystemTopicWhenUpdateTopic is false.
changes:
  - file: reference-impl/broker/topics/handlers.ts
    from: broker.release === 'old' || broker.config.validateSystemTopicWhenUpdateTopic
    to: 'true'
noticedBy: [requests-about-system-topics]

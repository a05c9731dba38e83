title: A message that is popped with an invisible time above timerMaxDelaySec is never redelivered.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.processor.PopMessageProcessor#appendCheckPoint
avoid:
  text: Keep invisible times below timerMaxDelaySec, 3 days by default.
  fromSource: true
ownServer: >-
  Refuses the request with code 13 (reference-impl/broker/pop/pop-path.ts).
cause: >-
  The checkpoint is a timer message, which the store refuses. The consumer gets the message anyway.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/processor/PopMessageProcessor.java]
note: Found in the source; no scenario reproduces it on a release.

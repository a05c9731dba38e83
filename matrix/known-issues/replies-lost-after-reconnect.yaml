title: A producer that reconnects before the broker has closed its old connection gets no more replies to its requests.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.6.0 <=5.5.1'
seen: [4.9.7, 5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.broker.client.ProducerManager#doChannelCloseEvent (removes the client id from clientChannelTable, whichever connection it maps to)
  - org.apache.rocketmq.broker.client.ProducerManager#registerProducer (adds the client id only with the first heartbeat of a connection)
avoid:
  text: Restart a producer whose request() calls time out after a network fault. Ordinary sends are not affected.
cause: >-
  The broker finds the connection for a reply by client id. When the old connection closes, the broker removes that id although it already
  maps to the new connection. Later heartbeats do not restore it, and each reply fails with "push reply message fail".
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/client/ProducerManager.java]
proof:
  scenario: replies-after-reconnect
shows:
  - scenarios: [replies-after-reconnect]
    steps: [a producer that has reconnected gets the replies to its requests]
    failure:
      - { kind: violation, check: [replies], fields: { responses: '.*push reply message fail, channel of <\S+> not found.*' } }

title: After one OutOfMemoryError in its dispatcher, a broker acknowledges messages but delivers none until it restarts.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.2.0'
seen: [5.2.0]
fixed: 5.3.0
source:
  - org.apache.rocketmq.store.DefaultMessageStore.ReputMessageService#run (catches Exception up to 5.2.0, and Throwable since 5.3.0)
avoid:
  text: Alert on a growing dispatchBehindBytes, and restart that broker. It then dispatches the waiting messages.
cause: >-
  A single thread dispatches messages from the commit log to the consume queues. An Error terminates it, and nothing restarts it. The
  broker still sends heartbeats and stores messages, so it is not replaced.
upstream: 7902
references: [https://github.com/apache/rocketmq/issues/7902]
proof:
  scenario: dispatcher-out-of-memory
requirement: CTL-REG-29
shows:
  - scenarios: [dispatcher-out-of-memory]
    steps: [producers and consumers work]
    log: 'Exception in thread "ReputMessageService"'
    failure:
      - { kind: timeout, id: [acknowledged-delivered] }
note: The first affected release was derived from the source. The scenario injects the Error.

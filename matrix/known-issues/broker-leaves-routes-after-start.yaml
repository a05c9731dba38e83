title: With a disappearTimeAfterStart of 2 minutes or more, a restarted broker drops out of the routes until that time has passed.
harm: late
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    disappearTimeAfterStart: 120000
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerController#start (skips the periodic registration until shouldStartTime)
avoid:
  text: Remove disappearTimeAfterStart, or keep it below 90000.
  fromSource: true
ownServer: >-
  Keeps registering. POP redeliveries and timer messages still wait (reference-impl/broker/timer/timer-service.ts).
cause: The broker registers once at startup, and not again until that time has passed. NameServers drop it after 2 minutes.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/BrokerController.java]
note: Found in the source; not observed on a release.

title: With split registration, a change of brokerPermission reaches only some routes, so producers keep sending to a read-only broker.
harm: late
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings: { enableSplitRegistration: true }
affected: '>=5.4.0 <=5.5.0'
seen: [5.5.0]
fixed: 5.5.1
source:
  - org.apache.rocketmq.broker.topic.TopicConfigManager#buildSerializeWrapper (pull request 9521 removed the new version of each part, and 10426 restored it)
avoid:
  text: Turn split registration off before you change the permission of a broker.
ownServer: >-
  Gives each part of a registration its own version (reference-impl/broker/registration/requests.ts).
cause: >-
  All parts of a registration carry the same data version. The NameServer stores that version with the first part, and then takes the
  topics of the other parts for unchanged. A part has 800 topics by default.
introducedBy: 9521
references: [https://github.com/apache/rocketmq/issues/10425, https://github.com/apache/rocketmq/pull/10426]
proof:
  scenario: writes-forbidden-with-split-registration
shows:
  - scenarios: [writes-forbidden-with-split-registration]
    steps: [lists no writable queue]
    failure:
      - { kind: timeout, id: [no-writable-queue], fields: { closedTopics: some } }
note: RongtongJin reported and fixed it in 2026. The scenario writes-forbidden runs the workaround.

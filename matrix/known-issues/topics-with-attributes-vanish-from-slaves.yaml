title: As soon as one topic has a message type, slaves lose topics and consumer groups, and a failover makes the loss permanent.
harm: lost
trigger: a master is replaced
usage:
  id: typed-topics
  condition: a topic has a message type, which Apache's Dashboard always sets and a Proxy can require
  effect: one failover can then remove all topics
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=5.3.2 <=5.3.3'
seen: [5.3.3]
fixed: 5.3.4
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncTopicConfig (5.3.2 began to pass copied topics through the validation for an operator's changes; 5.3.4 stores them as they are)
  - org.apache.rocketmq.common.attribute.AttributeUtil#alterCurrentAttributes
avoid:
  text: >-
    Compare topics.json on master and slave before any failover, and back up store/config. Avoid attributes such as message.type,
    which Apache's Dashboard always sets. By default, a Proxy then refuses ordered, timer and transactional messages.
cause: >-
  On each copy, a slave first deletes all its topics, also from the file, and then adds the master's. Validation expects a plus sign
  before each attribute, which stored attributes do not have. It throws at the first topic with an attribute, and the remaining topics
  are not added. Consumer groups with attributes fail in the same way.
upstream: 9403
references: [https://github.com/apache/rocketmq/issues/9403, https://github.com/apache/rocketmq/pull/9404, https://github.com/apache/rocketmq/issues/9499, https://github.com/apache/rocketmq/issues/9925, https://github.com/apache/rocketmq/issues/9804, https://github.com/apache/rocketmq/issues/9864]
proof:
  scenario: typed-topics-copied
requirement: CTL-REG-01
shows:
  - scenarios: [typed-topics-copied]
    steps: [the slave keeps these topics and consumer groups]
    log: &refused 'SyncTopicConfig Exception.*\s+.*only add attribute is supported'
    failure:
      - { kind: assertion, id: [tables-kept] }
  - scenarios: [typed-topics-after-failover]
    steps: [every replica has these topics and consumer groups]
    log: *refused
    failure:
      - { kind: timeout, id: [tables-copied] }
    sometimes: true
  - log: *refused
    failure:
      - { kind: violation, check: [replica-topics] }
      - { kind: violation, check: [operator-changes], fields: { role: new master, entry: topic } }
      - { kind: timeout, id: [workload-acknowledged] }
  - in: search
    failure: [{ check: [replica-topics, recovery, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['SyncTopicConfig Exception.*\n.*message\.type']
note: >-
  The affected range was determined from the source. Public issues report it from 5.3.2 and 5.3.3. In one run on 5.3.3 the slave had all
  topics after 45 s and several failed copies. In two others, with six ordinary topics and one FIFO topic, sends to all seven failed after the
  master was killed.
audit:
  postpones: message-types

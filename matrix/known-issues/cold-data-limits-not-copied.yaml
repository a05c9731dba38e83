title: After a failover, the cold-data limit that an operator had set for a consumer group no longer applies.
harm: untidy
role: broker
hits:
  modes: [controller, fixed-roles, dledger]
affected: '>=5.1.2 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.coldctr.ColdDataCgCtrService (keeps the limits in memory, since 5.1.2)
  - org.apache.rocketmq.tools.command.broker.UpdateColdDataFlowCtrGroupConfigSubCommand (with -c, sends only to masters)
avoid:
  text: Run updateColdDataFlowCtrGroupConfig with -b for every broker of the group, and again after a broker restarts.
cause: A limit exists only in the memory of the broker that received the request. No slave copies it.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/coldctr/ColdDataCgCtrService.java]
proof:
  scenario: cold-data-limit-survives-failover
shows:
  - scenarios: [cold-data-limit-survives-failover]
    steps: [every running replica has that cold-data limit]
    failure:
      - { kind: timeout, id: [cold-data-limit-kept], fields: { missing: GID_cold_data } }
note: The scenario cold-data-limit-on-every-replica runs the workaround.

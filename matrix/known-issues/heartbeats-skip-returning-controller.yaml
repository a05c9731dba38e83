title: After a controller was briefly unreachable, a broker sends it no heartbeats until the next scan, so that controller can consider the broker dead.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#scanAvailableControllerAddresses
avoid: null
ownServer: >-
  Sends heartbeats to every controller in controllerAddr (reference-impl/broker/role/controller-list.ts).
cause: >-
  Heartbeats go only to the controllers that were reachable at the last scan, which runs every 3 seconds. A restarted controller that
  looks for inactive masters before that scan has had no heartbeat, and replaces a healthy master.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/controller/ReplicasManager.java]
shows:
  # Without a NameServer, clients cannot find the new master. The log shows a check for inactive masters before any heartbeat of broker 1.
  - scenarios: [survivors-restart-without-namesrv]
    steps: [sends are acknowledged]
    log: 'Start event scheduler(?:(?!new broker registered, .*brokerId=1\b)[^])*?broker inactive event, clusterName: null'
    failure:
      - { kind: timeout, id: [send-outcome], fields: { outcome: refused, remark: '\[REJECTREQUEST\].*' } }
    sometimes: true
note: >-
  Observed once on each release, with a shortened scanInactiveMasterInterval. With the default of 5 seconds, the broker's scan normally
  comes first. When the master's first heartbeat was held back for 2 s, the plan controllers-out-of-nameservers replaced it in 4 of 4 runs
  with an interval of 500 ms, and not in one run with the default. The controller does not notify a master that it considers dead, so that
  master can lose messages through lone-master-acknowledges and sent-back-message-not-replicated.

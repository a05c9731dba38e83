title: A broker that starts while its group has no master can be refused as master, and does not retry until 5 seconds later.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.5.1'
seen: [5.3.3, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.controller.ReplicasManager#startBasicService (requests an election since 5.1.1)
  - org.apache.rocketmq.broker.out.BrokerOuterAPI#sendHeartbeatToController (sends from another thread and awaits no answer; the same in 5.5.1)
avoid:
  text: Keep controllerHeartBeatTimeoutMills well above 5000 on every broker (10000 is the default). Then the second request succeeds.
  fromSource: true
cause: >-
  The broker sends its first heartbeat and its election request concurrently. If the controller handles the request first, it considers
  the broker dead. With a timeout below 5 s, that heartbeat has expired by the next attempt, and the race repeats. If the controller
  elects the broker on its own meanwhile, the broker sends no heartbeat until that attempt, and is replaced.
references: [https://github.com/apache/rocketmq/issues/5045]
proof:
  scenario: unclean-election
shows:
  # Three times, the controller refuses an election and gets the broker's heartbeat later in the same second.
  - scenarios: [unclean-election, unclean-election-live]
    steps: [another replica becomes master]
    log: '(?:(\d\d:\d\d:\d\d)\S* .*Failed to elect a new master for.*\n(?:.*\n){0,9}?.*\1\S* .*new broker registered[^]*?){3}'
    failure:
      - { kind: timeout }
      - { kind: assertion }
    sometimes: true
  - scenarios: [truncate-overlapping-epochs, truncate-into-common-epoch, killed-before-queues-are-rewritten]
    steps: [another replica becomes master]
    log: &refused 'Failed to start replicasManager, retry times:5, current state:REGISTER_TO_CONTROLLER_DONE'
    failure:
      - { kind: timeout }
    sometimes: true
  - scenarios: [truncate-into-common-epoch]
    steps: [that master comes back as master]
    log: *refused
    failure:
      - { kind: timeout, id: [listed-as-master] }
    sometimes: true
  # The broker became master while it was still waiting to repeat its request.
  - scenarios: [unclean-election-after-events]
    log: 'Begin to change to master(?:(?!First time sync controller)[^])*?retry times:\d+, current state:REGISTER_TO_CONTROLLER_DONE'
    failure:
      - { kind: failover }
    sometimes: true
note: >-
  Observed with controllerHeartBeatTimeoutMills=2000: six refusals in a row.

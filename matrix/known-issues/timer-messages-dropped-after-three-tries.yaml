title: A timer message is lost if it becomes due while the master's store refuses writes for a second, as it can just after a restart.
harm: lost
role: broker
hits:
  modes: [controller]
  settings:
    timerWheelEnable: true
    timerEnableRetryUntilSuccess: false
affected: '>=5.3.2 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore.TimerDequeuePutMessageService#run (the limit was added in 5.3.2)
avoid:
  text: Set timerEnableRetryUntilSuccess=true on every broker.
cause: >-
  The timer tries three times, half a second apart, to write a due message to its topic. Then it logs "Message processing failed after 3
  retries" and continues with the next one. A restarted broker that is elected by a notification starts its timer while its store is still
  fenced, and logs "message store is not writeable".
analysis:
  history:
    - A broker restarts. Its store is fenced until it has registered, and its first attempt to register fails.
    - Before the next attempt, 5 s later, the controllers notify it that it is master, and it starts its timer.
    - A timer message becomes due. The fenced store refuses it three times, and the timer drops it.
references: [https://github.com/apache/rocketmq/pull/8980]
introducedBy: 8980
proof:
  scenario: timers-due-before-store-opens
shows:
  - loses:
      namedBy: 'Message processing failed after 3 retries.*'
    failure:
      - { kind: violation, check: [timer-delivered] }
      - { kind: violation, check: [waiting], id: [undelivered] }
audit:
  avoids: [timers-during-restart]
note: >-
  Observed after a clean restart and after all servers were killed, in the first seconds of the master's new epoch. The workaround was
  tested on 5.3.3 and 5.5.1, by the scenario timers-retried-until-store-opens.

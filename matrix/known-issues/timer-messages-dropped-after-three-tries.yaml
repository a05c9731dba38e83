title: A timer message is lost if it becomes due while the master's store refuses writes for a second, as on a full disk or just after a restart.
harm: lost
trigger: a master's disk is full
breaks: [CTL-PND-02]
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    timerWheelEnable: true
    timerEnableRetryUntilSuccess: false
affected: '>=5.3.2 <=5.5.1'
seen: [5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.timer.TimerMessageStore.TimerDequeuePutMessageService#run (since 5.3.2, the limit also applies to a store that is not writable)
avoid:
  text: Set timerEnableRetryUntilSuccess=true on every broker.
  settings:
    timerEnableRetryUntilSuccess: true
  triedIn: timers-retried-until-store-opens
ownServer: >-
  Keeps retrying (reference-impl/broker/timer/delivery.ts).
cause: >-
  The timer tries three times, half a second apart, to write a due message to its topic. Then it logs "Message processing failed after 3
  retries" and continues with the next one. Apache chose that as the default. A full disk is enough.
  Also, a restarted broker that is elected by a notification starts its timer while its store is still
  fenced, and logs "message store is not writeable".
analysis:
  history:
    - A broker restarts. Its store is fenced until it has registered, and its first attempt to register fails.
    - Before the next attempt, 5 s later, the controllers notify it that it is master, and it starts its timer.
    - A timer message becomes due. The fenced store refuses it three times, and the timer drops it.
  fixLimits: >-
    **It covers only a fenced store.** Even with all rules, 5.5.1 loses timer messages on a full disk. Use the setting below instead.
references: [https://github.com/apache/rocketmq/issues/8979, https://github.com/apache/rocketmq/pull/8980]
introducedBy: 8980
proof:
  scenario: timers-due-before-store-opens
shows:
  - loses:
      namedBy: 'Message processing failed after 3 retries.*'
    failure:
      - { kind: violation, check: [timer-delivered] }
      - { kind: violation, check: [waiting], id: [undelivered] }
  - scenarios: [timers-due-on-full-disk/default]
    steps: [every timer message is delivered once]
    loses:
      namedBy: 'Message processing failed after 3 retries.*'
    failure:
      - { kind: violation, check: [timer-delivered] }
    despiteFix: true
  - loses:
      namedBy: 'Message processing failed after 3 retries.*'
    failure:
      - { kind: violation, check: [timer-delivered], fields: { after: '.*master full-disk.*' } }
    despiteFix: true
  - in: search
    failure: [{ check: [timer-delivered] }]
    logs: [Message processing failed after 3 retries]
    loses: { namedBy: Message processing failed after 3 retries.* }
  # The checkpoint of a popped message is a timer message.
  - in: search
    failure: [{ check: [pop-delivered] }]
    logs: [Message processing failed after 3 retries.*REVIVE_LOG.*TAGS=ck]
audit:
  avoids: [timers-during-restart]
note: >-
  With the setting, timers-retried-until-store-opens loses nothing, but can deliver a message twice: see
  timer-messages-delivered-again.
  The loss and the effect of the setting were also observed with fixed roles and in DLedger mode.
  With timerRocksDBEnable, see rocksdb-timers-dropped. By the source, releases before 5.3.2 drop due
  messages in fewer cases: see timer-messages-dropped-while-store-busy.
  The setting has side effects, which were observed with a full disk on a patched 5.5.1. All due timer messages wait until the store accepts writes.
  Meanwhile each of the timer's three threads logs its message twice a second. A master that is replaced steps down at once, but keeps
  retrying those three as a slave, and delivers them a second time when it is elected again. A clean stop completes, and loses none.

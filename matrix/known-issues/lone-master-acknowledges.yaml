title: A master that loses its last slave keeps acknowledging messages, which are lost if that slave becomes master.
harm: lost
trigger: a master is cut off from the network
breaks: [CTL-BRK-14, CTL-PAR-10, CTL-DSN-12, CTL-REG-06]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.4.0 <=5.5.1'
seen: [5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#removeConnection (changed in 5.4.0; the same in 5.5.1)
  - org.apache.rocketmq.store.ha.GroupTransferService#doWaitTransfer (waits for no slave when the local set has one member)
avoid:
  text: >-
    No setting is known to prevent the loss, so keep a way to resend recent messages.
    minInSyncReplicas=2 on every broker reduces it, but
    a pair then refuses writes after a failover until its second replica is back, and a group of three can refuse them for over a minute.
    Even then, sends that were waiting for a slave can be lost, and in simulations, consumers skipped messages and lost POP retries.
    docs/patches.md has an experimental patch for 5.5.1.
  settings: { minInSyncReplicas: 2 }
  fromSource: true
cause: >-
  When a slave's connection closes, the master immediately removes that slave from its local SyncStateSet, without waiting for the
  controllers' response. With a set of one, it needs no acknowledgement from a slave, but the controllers may still elect that slave.
analysis:
  history:
    - A is master, and the SyncStateSet is {A, B}. A is cut off from B and from the controllers, but producers still reach it.
    - A's connection to B closes. A asks the controllers for the set {A}, and applies it locally **before they have agreed**.
    - With a set of one, A waits for no slave. It answers `SEND_OK` to every send.
    - The controllers never got the request. They still have {A, B}, and elect B.
    - A returns as a slave, and truncates everything that it acknowledged in step 3.
  reproduction: |-
    `examples/lone-master` needs only Java 25, Maven and `unzip`, and takes about a minute per run. It starts Apache's servers with default
    timeouts, and kills the controller and the slave. A partition has the same effect after 20 s (`haHousekeepingInterval`). It then kills
    the master, lets the slave take over, and counts the acknowledged messages that the new master lacks.

    ```sh
    cd examples/lone-master
    mvn -q dependency:copy-dependencies -DoutputDirectory=lib
    java -cp "lib/*" LoneMaster.java                                                  # exits with 1: messages are lost
    sh ../../matrix/fixes/patch.sh lone-master-acknowledges lib fixed > fix.patch     # writes the patch, and compiles it into fixed/
    java -cp "lib/*" LoneMaster.java fixed                                            # exits with 0
    cd ../..
    ```

    The core of the patch deletes lines 111 and 112 of `AutoSwitchHAService.java`, which shrink the local set. Sends then time out until the controllers
    agree, as on 5.3.3.

    The program uses ports 9876, 9878, 10909 to 10912 and 11909 to 11912, all on loopback. Logs and
    stores stay in `run-*`.
references: [https://github.com/apache/rocketmq/pull/9897, https://github.com/apache/rocketmq/issues/5663]
searched: 2026-12-30
introducedBy: 9897
proof:
  scenario: disconnected-master-acknowledges-nothing
shows:
  # The master logs this as it drops the slave from its local set. A master that adds a slave logs it after "has caught up".
  - scenarios: [disconnected-master-acknowledges-nothing]
    steps: [that producer gets no acknowledgement, sends of that producer are refused in the end]
    log: 'Notify the syncStateSet has been changed into \[\d+\]'
    failure:
      - { kind: timeout, id: [old-master-withholds-acknowledgement] }
      - { kind: assertion, id: [old-master-acknowledges-nothing] }
  - scenarios: [member-killed-while-master-cut-off]
    steps: [consumers get no message that the slave lacks]
    log: 'Notify the syncStateSet has been changed into \[\d+, \d+, \d+\][^]*Notify the syncStateSet has been changed into(?<!has caught up.*\n.*) \[\d+(, \d+)?\]'
    failure:
      - { kind: timeout, id: [sends-wait-for-member] }
    sometimes: true
  # The period begins when the master drops a slave whose connection has closed, and ends when the controllers have agreed. A master
  # that adds a slave logs the same line, after "has caught up". The smaller set must lack the replica that is elected.
  - loses:
      traits: [tail, successor-in-sync]
      sent: { from: Begin to change to master, to: 'Begin to change to slave|$' }
      acknowledged:
        from: &shrunk 'Notify the syncStateSet has been changed into(?<!has caught up.*\n.*) \[(?:\d+\]|(?![\d, ]*\b{successor}\b))'
        to: 'SyncStateSet changed from|Begin to change to master|$'
    failure:
      - { kind: violation, check: [no-acknowledged-loss, given-out-stays, one-value-per-place] }
      - { kind: timeout, id: [acknowledged-delivered] }
  # A timer message can be lost long after it was stored, so the master must have been replaced before the controllers agreed.
  - loses:
      traits: [successor-in-sync]
      acknowledged: { from: *shrunk, to: Begin to change to slave, unless: SyncStateSet changed from }
    failure:
      - { kind: violation, check: [timer-delivered] }
  # A lone master also delivers its whole log (CommitLog#getConfirmOffset). After a pause, producers may have given up those sends.
  - delivered: { from: *shrunk, to: 'truncateOffset is|Begin to change to master|$', unless: SyncStateSet changed from }
    failure:
      - { kind: violation, check: [given-out-stays, one-value-per-place] }
  # The master logs this when its request for a smaller set has failed.
  - log: 'Error happen when change SyncStateSet.*oldSyncStateSet:\[\d+, .*newSyncStateSet:\[\d+\]'
    failure:
      - { kind: timeout, id: [old-master-withholds-acknowledgement] }
      - { kind: lapse, id: [site-cannot-write] }
      - { kind: assertion, id: [old-master-acknowledges-nothing] }
  # The period begins when the master drops a slave whose connection has closed, and ends when the controllers have agreed.
  - in: search
    failure: [{ check: [no-acknowledged-loss, timer-delivered, committed-delivered] }]
    logs: [Notify the syncStateSet has been changed]
    loses:
      traits: [successor-in-sync]
      acknowledged:
        from: 'Notify the syncStateSet has been changed into(?<!has caught up.*\n.*) \[(?:\d+\]|(?![\d, ]*\b{successor}\b))'
        to: 'SyncStateSet changed from|Change ha to slave success|Begin to change to master|$'
audit:
  avoids: [disconnected-master, writes-during-shutdown]
note: >-
  The measured failovers have the losses on 5.5.1, with and without minInSyncReplicas=2. No network fault is needed: a slave that is
  elected closes its connection, possibly before the master learns of the election. Such an election can happen during a rollback.
# The logs of a loss in rollback-of-plan/controllers-out-of-nameservers show that sequence, after heartbeats-skip-returning-controller.

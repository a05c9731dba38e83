title: If a slave is elected just as it joins the SyncStateSet, a queue offset can hold a different message than the one that consumers received before.
harm: damaged
breaks: [CTL-DSN-12]
role: broker
hits:
  modes: [controller]
  settings:
    allAckInSyncStateSet: true
affected: '>=5.0.0 <=5.5.1'
seen: [5.1.1, 5.3.3, 5.5.0, 5.5.1]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#getConfirmOffset (5.1.1 to 5.5.1 consider only the local set)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#getConfirmOffset (the same rule in 5.0.0 and 5.1.0)
avoid:
  text: Elect a slave manually only when mqadmin haStatus on the master shows that it is in sync.
cause: >-
  A master whose local SyncStateSet has one member delivers its whole log. That set grows only when the controllers respond, so a slave
  can already be eligible for election while consumers read messages that it does not have.
references: [https://github.com/apache/rocketmq/pull/6618]
shows:
  # The period begins when the master asks the controllers to add the slave, and ends when it applies their response.
  - scenarios: [killed-before-set-grows, set-growth-response-lost]
    steps: [no acknowledged message is lost]
    delivered:
      from: 'Notify the syncStateSet has been changed into \[\d+, '
      to: 'SyncStateSet changed from|Begin to change to|last shutdown|$'
    failure:
      - { kind: violation, check: [given-out-stays, one-value-per-place] }
    sometimes: true
  - scenarios: [master-returns-while-sends-wait]
    steps: [no acknowledged message is lost]
    log: 'The slave \d+ has caught up'
    failure:
      - { kind: violation, check: [given-out-stays, one-value-per-place] }
    sometimes: true
  - log: 'Error happen when change SyncStateSet.*oldSyncStateSet:\[\d+\], newSyncStateSet:\[\d+, '
    failure:
      - { kind: violation, check: [given-out-stays, one-value-per-place], undisturbed: true }
  - in: search
    failure: [{ check: [no-skip], id: [consumer-ahead] }]
    logs: [The log is truncated]
note: >-
  None of these messages was acknowledged. In 5.0.0 and 5.1.0 they could be, which is CTL-REG-05.

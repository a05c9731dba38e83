title: A slave that has just caught up can be elected without the latest acknowledged messages.
harm: lost
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#maybeExpandInSyncStateSet (since 5.1.1 the master remembers the set that it has asked for)
  - org.apache.rocketmq.store.ha.GroupTransferService#doWaitTransfer
avoid:
  text: >-
    For a pair, set minInSyncReplicas=2 and allAckInSyncStateSet=true; a group of two brokers then refuses writes after a failover until
    its second replica is back, so upgrade to a fixed release. A master that believes it has no slave refuses
    sends.
  fromSource: true
cause: >-
  The master asks the controllers to add a slave to the SyncStateSet, and keeps using the old set until they respond. If the response is
  lost, the controllers may elect that slave, while the master has acknowledged messages without it.
upstream: 5663
references: [https://github.com/apache/rocketmq/issues/5663, https://github.com/apache/rocketmq/pull/5798]
proof:
  scenario: killed-before-set-grows
requirement: CTL-REG-05
shows:
  - scenarios: [killed-before-set-grows]
    steps: [no acknowledged message is lost]
    # The slave's last connection began after it had left the set, and the master never applied the larger set.
    loses:
      traits: [tail]
      acknowledged:
        from: 'Master transfer data to slave(?![^]*(?:Master transfer data to slave|Sync state set changed))'
        to: 'Begin to change to slave|$'
    failure:
      - { kind: violation, check: [no-acknowledged-loss] }
note: >-
  The first affected release and the workaround were derived from the source, not observed. On 5.1.1 the scenario loses no acknowledged
  message, but fails with lone-master-gives-out-unconfirmed, which every later release has.

# Lines that are not reported by themselves. Signatures name them in `until`, conditions in `seen` and `anywhere`, and traces in `steps`.
# A mark with the value `address` ends only the symptoms about that address.

- id: started
  fragments:
    - { text: 'boot success. serializeType=', class: [BrokerStartup], releases: '>=4.9.3 <=5.5.1' }

- id: registered
  fragments:
    - text: 'Registering current broker to name server completed'
      class: [BrokerOuterAPI]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'TargetHost=(?<address>\S+)'
    - text: ']to name server '
      class: [BrokerOuterAPI]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'to name server (?<address>\S+) OK'

- id: connected-to-master
  fragments:
    - text: 'HAClient connect to master'
      class: [AutoSwitchHAClient]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'connect to master \S+ *(?:\n|$)'

- id: became-master
  fragments:
    - { text: 'Begin to change to master', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }

# Unlike `became-master`, this line is in store.log, so it is ordered among the replication lines of the same second.
- id: serves-slaves
  fragments:
    - { text: 'Change ha to master success', class: [AutoSwitchHAService], releases: '>=5.1.4 <=5.5.1' }

- id: became-slave
  fragments:
    - { text: 'Begin to change to slave', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }

- id: controller-leader-known
  fragments:
    - { text: 'Update controller leader address to', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }

- id: dledger-has-leader
  fragments:
    - { text: '[ChangeRoleToLeader]', class: [DLedgerLeaderElector], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[ChangeRoleToFollower]', class: [DLedgerLeaderElector], releases: '>=4.9.3 <=5.5.1' }
    - text: 'ledgerBegin='
      class: [DLedgerEntryPusher]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\]\[(?:LEADER|FOLLOWER)\] term='

- id: dledger-vote-refused-for-log
  fragments:
    - text: 'REJECT_SMALL_LEDGER_END_INDEX'
      origin: library
      pattern: '"term":(?<voterTerm>\d+),"voteResult"'
    - text: 'REJECT_EXPIRED_LEDGER_TERM'
      origin: library
      pattern: '"term":(?<voterTerm>\d+),"voteResult"'

# A row of `mqadmin clusterList` with BID 0.
- id: master-listed
  fragments:
    - text: '#Cluster Name'
      origin: script
      pattern: '\n *\S+ +\S+ +0 +\S+:\d+ +V\d'

- id: offset-below-queue
  fragments:
    - text: 'the request offset too small'
      class: [PullMessageProcessor]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'topic=(?<shortTopic>[^,]+), requestOffset=(?<tooSmall>\d+), brokerMinOffset=(?<queueStart>\d+)'

- id: offset-beyond-queue
  fragments:
    - { text: ' over flow badly', class: [PullMessageProcessor], releases: '>=4.9.7 <=5.5.1' }
    - { text: 'the broker stores no queue data', class: [PullMessageProcessor], releases: '>=5.3.3 <=5.5.1' }

# The output of `java -version`.
- id: java-8
  fragments:
    - { text: ' version "1.8.', origin: java }

- id: forwarding-failed
  fragments:
    - { text: 'when escaping message', class: [EscapeBridge], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Put message failed, enableSlaveActingMaster', class: [EscapeBridge], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'putMessageToRemoteBroker failed', class: [EscapeBridge], releases: '>=5.3.3 <=5.5.1' }

- id: redelivery-failed
  fragments:
    - { text: 'revive error, msg is: ', class: [PopReviveService], releases: '>=5.3.3 <=5.5.1' }

- id: timer-gave-up
  fragments:
    - { text: 'Message processing failed after ', class: [TimerMessageStore], releases: '>=5.3.3 <=5.5.1' }

- id: dledger-on
  fragments:
    - text: 'enableDLegerCommitLog'
      class: [MessageStoreConfig]
      releases: '>=4.9.7 <=5.5.1'
      pattern: ' enableDLegerCommitLog=true'

- id: dledger-off
  fragments:
    - text: 'enableDLegerCommitLog'
      class: [MessageStoreConfig]
      releases: '>=4.9.7 <=5.5.1'
      pattern: ' enableDLegerCommitLog=false'

- id: learner-on
  fragments:
    - text: 'asyncLearner'
      class: [MessageStoreConfig]
      releases: '>=5.3.3 <=5.5.1'
      pattern: ' asyncLearner=true'

- id: learner-off
  fragments:
    - text: 'asyncLearner'
      class: [MessageStoreConfig]
      releases: '>=5.3.3 <=5.5.1'
      pattern: ' asyncLearner=false'

- id: store-opened
  fragments:
    - { text: 'last shutdown ', class: [DefaultMessageStore], releases: '>=4.9.7 <=5.5.1' }

- id: store-opened-after-crash
  fragments:
    - text: 'last shutdown '
      class: [DefaultMessageStore]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'shutdown abnormally'

- id: store-opened-empty
  fragments:
    - { text: 'The commitlog files are deleted', class: [CommitLog], releases: '>=4.9.7 <=5.5.1' }

- id: store-recovered
  fragments:
    - { text: 'recover physics file end', class: [CommitLog], releases: '>=4.9.7 <=5.5.1' }

- id: queue-skips-one
  fragments:
    - text: '[BUG]logic queue order maybe wrong'
      class: [ConsumeQueue]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'Diff: 20\b'

- id: queue-skips-or-drops
  fragments:
    - { text: 'consume queue repeatedly, expectLogicOffset', class: [ConsumeQueue], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[BUG]logic queue order maybe wrong', class: [ConsumeQueue], releases: '>=4.9.7 <=5.5.1' }

- id: epoch-not-recorded
  fragments:
    - text: 'is not bigger than lastEntry'
      class: [EpochFileCache]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'epoch=(\d+), startOffset=([1-9]\d*),.*lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,'

- id: epoch-has-two-starts
  fragments:
    - text: 'is not bigger than lastEntry'
      class: [EpochFileCache]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'epoch=(\d+), startOffset=(\d+),.*(?:lastEntry|slaveEpoch).*epoch=\1, startOffset=(?!\2,)'
    - text: 'Failed to find a consistent point between masterEpoch'
      class: [AutoSwitchHAClient]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'epoch=(\d+), startOffset=(\d+),.*(?:lastEntry|slaveEpoch).*epoch=\1, startOffset=(?!\2,)'

- id: last-slave-dropped-unconfirmed
  fragments:
    - text: 'Error happen when change SyncStateSet'
      class: [ReplicasManager]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'oldSyncStateSet:\[\d+, .*newSyncStateSet:\[\d+\][^]*Remoting\w+Exception'

- id: role-update-requested
  fragments:
    - text: 'updateBrokerConfig, new config'
      class: [AdminBrokerProcessor]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'brokerRole=A?SYNC_MASTER'

- id: role-setting-raised
  fragments:
    - text: 'Replace, key: '
      class: [Configuration]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'brokerRole, value: SLAVE -> A?SYNC_MASTER'

- id: replica-connected
  fragments:
    - { text: 'HAService receive new connection', class: [DefaultHAService], releases: '>=5.3.3 <=5.5.1' }

- id: confirm-offset-loaded
  fragments:
    - text: 'store checkpoint file confirmPhyOffset'
      class: [StoreCheckpoint]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'confirmPhyOffset [1-9]'

- id: truncation-beyond-log
  fragments:
    - text: 'no need to truncate files'
      class: [DefaultMessageStore]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'truncate offset is (\d+), max physical offset is (?!\1\b)\d'

- id: queue-file-empty
  fragments:
    - text: 'recover current consume queue over'
      class: [ConsumeQueue]
      releases: '>=5.3.3 <=5.5.1'
      pattern: '[/\\]0*(\d+) \1\b'

- id: queue-drops-one
  fragments:
    - text: 'Build consume queue repeatedly'
      class: [ConsumeQueue]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'Diff: -20\b'

- id: queue-skips-several
  fragments:
    - text: '[BUG]logic queue order maybe wrong'
      class: [ConsumeQueue]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'Diff: (?!20\b)\d'

- id: all-ack-on
  fragments:
    - text: 'allAckInSyncStateSet'
      class: [MessageStoreConfig]
      releases: '>=5.3.3 <=5.5.1'
      pattern: ' allAckInSyncStateSet(?:=|, value: \w+ -> )true'

- id: all-ack-off
  fragments:
    - text: 'allAckInSyncStateSet'
      class: [MessageStoreConfig]
      releases: '>=5.3.3 <=5.5.1'
      pattern: ' allAckInSyncStateSet(?:=|, value: \w+ -> )false'

- id: disk-marked-ok
  fragments:
    - text: ', so mark disk ok'
      class: [DefaultMessageStore]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?<address>physic|logics) disk '

- id: dledger-queues-cut-after-crash
  fragments:
    - { text: 'dledger maxPhyOffsetOfConsumeQueue(', class: [DLedgerCommitLog], releases: '>=5.2.0 <=5.5.1' }

- id: queues-refilled
  fragments:
    - { text: '[SetReputOffset]', class: [DefaultMessageStore], releases: '>=5.2.0 <=5.5.1' }

- id: dledger-leads-since-start
  fragments:
    - text: 'Begin handling broker role change'
      class: [DLedgerRoleChangeHandler]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'role=LEADER currStoreRole=A?SYNC_MASTER'

- id: queue-drops
  fragments:
    - { text: 'consume queue repeatedly, expectLogicOffset', class: [ConsumeQueue], releases: '>=4.9.3 <=5.5.1' }

- id: setting-changed
  fragments:
    - text: 'Replace, key: '
      class: [Configuration]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'Replace, key: (?<address>\w+)'

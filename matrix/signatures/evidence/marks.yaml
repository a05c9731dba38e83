# Lines that show no fault. Signatures name them in `until`, and conditions in `seen` and `anywhere`.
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

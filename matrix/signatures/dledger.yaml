# The DLedger library: the Raft group of brokers in DLedger mode, and of controllers.

- id: dledger-not-a-peer
  impact: start
  fragments:
    - text: 'DLedgerCommitLog.<init>'
      class: [DLedgerCommitLog]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NullPointerException|IndexOutOfBounds|NumberFormatException|fail to init self address'
  cause: 'The broker cannot find its own DLedger address: dLegerSelfId is not in dLegerPeers, or that list is missing or malformed.'
  remedy: Write dLegerPeers as n0-host:port;n1-host:port;n2-host:port, and set dLegerSelfId to one of these ids.
  confirm: Compare the two keys in the file passed with -c.
  rules: [D24/self-id, D24/peers, D24/no-number]

- id: dledger-self-address
  impact: start
  vague: true
  fragments:
    - { text: 'fail to init self address', class: [DLedgerConfig], releases: '>=4.9.7 <=5.5.1' }
  cause: The id of this DLedger member is not in its peer list.
  remedy: Set the self id to one of the ids in the peer list.
  confirm: Compare the two keys in the file passed with -c.
  rules: [D24/self-id, D2/self-id]
  follows: [dledger-not-a-peer, controller-not-a-peer]

- id: dledger-id-form
  impact: outage
  fragments:
    - text: 'DLedgerRoleChangeHandler'
      class: [DLedgerRoleChangeHandler]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NumberFormatException'
    - text: 'BrokerController.changeToSlave'
      class: [BrokerController]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'NumberFormatException'
  cause: The broker derives its brokerId from dLegerSelfId, which is not one letter and a number.
  confirm: Check dLegerSelfId.
  rules: [D24/no-number]

- id: dledger-member-unknown
  impact: outage
  fragments:
    - text: ' is an unknown member'
      class: [DLedgerLeaderElector]
      releases: '>=4.9.7 <=5.5.1'
      pattern: '(?:remoteId=(?<member>\S+))? is an unknown member'
  cause: '{member|The sender} is missing from the peer list with which this DLedger member started, so its heartbeats and requests for votes are refused.'
  remedy: Give all members the same peer list, and restart those that started with another. If the sender belongs to another group, correct its list.
  confirm: Compare dLegerPeers or controllerDLegerPeers of all members, as they logged it at their last start.
  rules: [D24, D2]

- id: dledger-id-twice
  impact: outage
  fragments:
    - text: ' but remoteId='
      class: [DLedgerLeaderElector]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'selfId=(?<member>\S+) but'
  cause: A DLedger member refused a request from a member with its own id ({member|see the line}).
  remedy: Give each member its own id, and each id its own address in the peer list.
  confirm: Compare dLegerSelfId or controllerDLegerSelfId of all members.
  rules: [D24, D2]

- id: dledger-groups-differ
  impact: outage
  fragments:
    - { text: 'UNKNOWN_GROUP', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'UNKNOWN_MEMBER', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'UNEXPECTED_MEMBER', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    A DLedger member got a request for another group or member id. The members have different group names or peer lists, or two have the
    same id.
  remedy: Give all members the same group name and peer list, and each its own id from that list.
  confirm: Compare the files of all members.
  rules: [D24, D2]
  follows: [dledger-member-unknown, dledger-id-twice]

- id: dledger-no-majority
  impact: outage
  transient: seen
  until: [dledger-has-leader]
  fragments:
    - text: '[PARSE_VOTE_RESULT]'
      class: [DLedgerLeaderElector]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'memberNum=(?<members>[2-9]) allNum=\d+ acceptedNum=(?<votes>[01]) notReadyTermNum=0 biggerLedgerNum=0 alreadyHasLeader=false'
  cause: >-
    A DLedger member stood for election and got {votes|too few} of {members|the} votes. Without a majority there is no leader, and therefore
    no master or controller leader.
  remedy: Start more than half of the members, and open the ports of the peer list between them. A group of two cannot tolerate any failure.
  confirm: Connect from each member to every address of the peer list.
  rules: [D24, D2, D1]
  follows: [dledger-groups-differ]

- id: dledger-stays-candidate
  impact: outage
  transient: seen
  until: [dledger-has-leader]
  fragments:
    - text: 'ledgerBegin='
      class: [DLedgerEntryPusher]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\[(?<member>[^\]]+)\]\[CANDIDATE\] term=(?<term>\d+)'
  cause: The DLedger member {member|that logs this} is a candidate, and copies nothing while it stays one.
  candidates:
    - id: term-above-leader
      cause: >-
        Its term ({term|see the line}) is above that of the others ({voterTerm|see their votes}), so it rejects their leader, and its log is
        too short to get their votes. The group has one replica fewer.
      check: >-
        The votes in its broker_default.log are REJECT_SMALL_LEDGER_END_INDEX or REJECT_EXPIRED_LEDGER_TERM, with a lower term than its own.
      remedy: >-
        Restart the leader, so that an election raises the term of the others. With three members, sends fail until it is back or a new
        leader is elected.
      shownBy:
        - seen: dledger-vote-refused-for-log
          greater: [term, voterTerm]
    - id: no-majority
      cause: It reaches too few of the other members.
      check: Its PARSE_VOTE_RESULT lines have an acceptedNum of 0 or 1, and biggerLedgerNum=0.
      remedy: Start more than half of the members, and open the ports of the peer list between them, in both directions.
      ruledOutBy:
        - seen: dledger-vote-refused-for-log
          because: other members answer its requests for votes
  follows: [dledger-groups-differ, dledger-no-majority]

- id: dledger-member-without-role
  impact: degraded
  transient: expected
  vague: true
  fragments:
    - text: '#Cluster Name'
      origin: script
      pattern: '\n *(?<row>\S+ +(?<group>\S+) +-1 +(?<member>\S+:\d+))'
  cause: >-
    The DLedger member {member|with BID -1} of {group|its group} has no role (BID -1): it is neither leader nor follower, and is no spare
    replica.
  remedy: If it stays so, pass its broker_default.log. The lines with PARSE_VOTE_RESULT show why it gets no votes.
  confirm: Run `mqadmin clusterList` again after a minute.
  follows: [dledger-stays-candidate, dledger-no-majority, dledger-role-not-applied, dledger-groups-differ]
  see: [broker_default.log]

- id: dledger-peer-unreachable
  impact: degraded
  transient: seen
  unreachable: true
  fragments:
    - { text: 'Send heartBeat request failed', class: [DLedgerRpcNettyService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Send vote request failed', class: [DLedgerRpcNettyService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Send push request failed', class: [DLedgerRpcNettyService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'HeartBeat request time out', class: [DLedgerRpcNettyService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Vote request time out', class: [DLedgerRpcNettyService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'heartbeat response failed', class: [DLedgerLeaderElector], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'vote response failed', class: [DLedgerLeaderElector], releases: '>=4.9.3 <=5.5.1' }
    - text: 'Get error response code'
      class: [DLedgerEntryPusher]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NETWORK_ERROR|TIMEOUT'
    - { text: 'NETWORK_ERROR', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
  cause: A DLedger member cannot reach another one.
  remedy: Start that member, or open its port from the peer list.
  confirm: Connect from this host to the address of the remoteId in the line.
  rules: [D24/address, D24/loopback, D1, D2/address]
  follows: [dledger-no-majority]

- id: dledger-heartbeat-timeout
  impact: degraded
  transient: seen
  ambiguous: true
  fragments:
    - text: '[HeartBeatTimeOut]'
      class: [DLedgerLeaderElector]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\[(?<member>[^\]]+)\]\[HeartBeatTimeOut\].*lastLeader=(?<leader>\S+)'
  cause: >-
    The DLedger member {member|that logs this} got no heartbeat from the leader {leader|of its group}, and started an election. The leader
    had stopped, was paused or overloaded, or was disconnected.
  remedy: If the leader was running, look for GC pauses, a stalled disk and network faults on both members.
  confirm: The leader's logs or GC log have a gap at that time.

- id: dledger-preferred-leader
  impact: notice
  fragments:
    - text: 'and is decided to be transferee'
      class: [DLedgerServer]
      releases: '>=4.9.7 <=5.5.1'
      pattern: 'preferredLeaderId = (?<member>[^\s,]+)'
  cause: >-
    The DLedger leader handed over to {member|another member}, because that is the preferredLeaderId and is online and up to date again.
    Nothing failed.
  remedy: No action is needed. Remove preferredLeaderId if the master should not move back, since sends fail briefly at each handover.
  confirm: The members have preferredLeaderId = {member|that id} in their files.

- id: dledger-preferred-absent
  impact: notice
  transient: expected
  fragments:
    - text: 'preferredLeaderId = '
      class: [DLedgerServer]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'preferredLeaderId = (?<member>\S+) (?:is not online|transferee fall behind)'
  cause: The preferred leader {member|of the group} was offline or behind, so another member led meanwhile.
  remedy: Start that member if it should lead.
  confirm: '`mqadmin clusterList` lists it.'
  follows: [dledger-preferred-leader]

- id: dledger-preferred-unknown
  impact: degraded
  fragments:
    - { text: 'is not a peer member', class: [DLedgerServer], releases: '>=4.9.3 <=5.5.1' }
  cause: The preferred leader, or the target of a handover, is not in the peer list.
  confirm: Compare preferredLeaderId with dLegerPeers.
  rules: [D24/preferred]

- id: dledger-role-change
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - text: '[ChangeRoleToFollower]'
      class: [DLedgerLeaderElector]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\[(?<member>[^\]]+)\]\[ChangeRoleToFollower\].*leaderId: (?<leader>\S+)'
  cause: The DLedger member {member|that logs this} became a follower of {leader|another member}.
  remedy: No action is needed unless it happens often. The preceding lines give the reason.
  confirm: '`mqadmin clusterList` shows the leader with BID 0.'
  follows: [dledger-preferred-leader, dledger-heartbeat-timeout]

- id: dledger-no-quorum
  impact: outage
  transient: expected
  ambiguous: true
  fragments:
    - { text: 'WAIT_QUORUM_ACK_TIMEOUT', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'LEADER_PENDING_FULL', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Retry to push entry', class: [DLedgerEntryPusher], releases: '>=4.9.3 <=5.5.1' }
  cause: The DLedger leader does not get a majority to acknowledge its entries in time, because followers are down, slow or far behind.
  remedy: Bring the followers back, and check their disks and the network.
  confirm: The leader's "watermarks" line in broker_default.log shows the progress of each member.
  follows: [dledger-disk-full, dledger-peer-unreachable, dledger-logs-diverge]

- id: dledger-not-leader
  impact: degraded
  transient: expected
  fragments:
    - { text: 'LEADER_NOT_READY', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'LEADER_TRANSFERRING', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'name=NOT_LEADER', origin: library }
  cause: A write reached a DLedger member that is not, or not yet, the leader.
  remedy: Let producers retry. If it persists, check that the group has a leader.
  confirm: '`mqadmin clusterList` shows a member with BID 0.'
  follows: [dledger-no-majority, dledger-heartbeat-timeout, dledger-preferred-leader]

- id: dledger-disk-full
  impact: outage
  fragments:
    - { text: 'name=DISK_FULL', origin: library }
    - text: 'Clean space count='
      class: [DLedgerMmapFileStore]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'diskFull=true'
  cause: DLedger refuses to append because its disk is more than 90% full.
  confirm: Run `df -h` for the DLedger store on every member.
  rules: [D57/full]

- id: dledger-logs-diverge
  impact: degraded
  transient: seen
  tolerated: 3
  fragments:
    - { text: 'INCONSISTENT_STATE', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[HandleDoCompare]', class: [DLedgerEntryPusher], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[HandleDoTruncate]', class: [DLedgerEntryPusher], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[HandleDoAppend]', class: [DLedgerEntryPusher], releases: '>=4.9.7 <=5.3.3' }
    - { text: '[PushFastForward]', class: [DLedgerEntryPusher], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'INDEX_OUT_OF_RANGE', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'INDEX_LESS_THAN_LOCAL_BEGIN', class: [DLedgerResponseCode], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    A DLedger follower's log does not match the entries that the leader sends. After an election, the members compare their logs and repair
    this automatically.
  remedy: No action is needed if it stops.
  procedures:
    resync-replica: If it continues for minutes, and the other members are healthy
  mode: dledger
  confirm: The follower's index in the leader's "watermarks" line does not grow.
  follows: [dledger-disk-full]

- id: dledger-truncated
  impact: notice
  fragments:
    - { text: 'this is usually happened on the old leader', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
  cause: A former DLedger leader dropped entries that no majority had confirmed. They were never acknowledged.
  remedy: No action is needed.
  confirm: An election precedes the line.

- id: dledger-store-damaged
  impact: start
  fragments:
    - { text: 'Load file failed, this usually indicates fatal error', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'file order failed before recovery', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'file order failed after recovery', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'The processOffset is too small', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'recheck get null entry', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Get null data for', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Get null index for', class: [DLedgerMmapFileStore], releases: '>=4.9.3 <=5.5.1' }
  cause: The DLedger files of this member are damaged or incomplete, for example after a power loss or a manual deletion.
  remedy: Check the disk of this member.
  procedures:
    resync-replica: If a majority of the group is healthy
  mode: dledger
  confirm: The files in dledger-*/data must be consecutive and of the same size.
  follows: [store-file-size, empty-log-file]

- id: dledger-role-not-applied
  impact: outage
  fragments:
    - { text: '[MONITOR]Failed handling broker role change', class: [DLedgerRoleChangeHandler], releases: '>=4.9.3 <=5.5.1' }
    - text: 'Finish handling broker role change succ='
      class: [DLedgerRoleChangeHandler]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'succ=false'
  cause: >-
    DLedger changed this member's role, but the broker has not applied the change. A new leader first has to commit and dispatch its whole
    log.
  remedy: Check that a majority is up and that dispatching advances. Restart this broker if it stays without a role.
  confirm: '`mqadmin clusterList` shows no BID 0 for the group.'
  follows: [dledger-id-form, dledger-no-majority]

- id: dledger-follower-empty
  impact: degraded
  transient: seen
  ambiguous: true
  fragments:
    - text: 'ledgerBegin='
      class: [DLedgerEntryPusher]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\[LEADER\].* ledgerEnd=[1-9]\d* .*"(?<member>[^"]+)":-1\b'
  cause: >-
    The DLedger leader has received no acknowledgement from the member {member|whose watermark is -1} in this term. That member is down or
    unreachable, or its log does not match.
  remedy: Start that member, or read its broker_default.log.
  confirm: Its index in the "watermarks" line stays at -1.
  follows: [dledger-preferred-leader, dledger-peer-unreachable, dledger-logs-diverge, dledger-groups-differ, dledger-disk-full]

- id: dledger-push-throttled
  impact: degraded
  transient: expected
  fragments:
    - { text: 'Quota exhaust, will sleep', class: [DLedgerEntryPusher], releases: '>=4.9.3 <=5.5.1' }
  cause: The DLedger leader throttles a follower that is catching up, at peerPushQuota (20 MB/s by default).
  remedy: Wait. The follower catches up only if messages arrive more slowly than that.
  confirm: Its index in the "watermarks" line approaches ledgerEnd.

- id: dledger-queues-emptied
  impact: data
  mode: dledger
  fragments:
    - { text: 'DupInfo in properties check failed', class: [CommitLog], releases: '5.2.0' }
  issue: dledger-queues-emptied-after-kill
  confirm: The line follows an unclean stop, and `mqadmin topicStatus` shows lower maximum offsets than before it.

- id: dledger-timer-skipped
  impact: data
  mode: dledger
  fragments:
    - { text: 'Fail to read msg from commitlog', class: [TimerMessageStore], releases: '>=5.0.0 <=5.1.0' }
  issue: dledger-timer-messages-skipped
  confirm: The broker has enableDLegerCommitLog=true, and logs the line for every timer message.

- id: dledger-file-not-unmapped
  impact: outage
  mode: dledger
  fragments:
    - text: 'destroy mapped file[REF:'
      class: [DefaultMmapFile]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'REF:(0|-\d+)\] .*[\\/](data|index)[\\/]\d'
  issue: dledger-files-never-deleted
  confirm: '`java -version` shows 9 or later, and the file stays although nothing reads it (REF:0).'

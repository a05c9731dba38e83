# Replication between master and slaves, with fixed roles and in controller mode.

- id: ha-port-stranger
  impact: data
  fragments:
    - text: 'greater than local commitLog offset'
      class: [HAConnection]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'slave\[/?(?<peer>[^\]]*)\] request offset=-?\d{16}'
    - text: '] request offset '
      class: [DefaultHAConnection, HAConnection]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'slave\[/?(?<peer>[^\]]*)\] request offset -?\d{16}'
    - text: 'fall behind master'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '[Ss]lave fall behind master:? -\d{16}'
  cause: >-
    A program other than a slave, {peer|such as a health check, a scanner or a client}, wrote to the HA port, and the master interpreted the
    bytes as an offset. A SYNC_MASTER then stops waiting for its real slaves.
  remedy: Point that program at listenPort, allow only slaves on the HA port (listenPort + 1), and restart the master.
  confirm: The offset has 16 digits or more, and the address is not that of a slave.
  rules: [D20/ha]

- id: slave-ahead-of-master
  impact: data
  fragments:
    - text: 'greater than local commitLog offset'
      class: [HAConnection]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'slave\[/?(?<slave>[^\]]*):\d+\] request offset=\d{1,15}\b'
    - text: 'fall behind master'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '[Ss]lave fall behind master:? -\d{1,15} ?bytes'
  cause: >-
    The slave {slave|of this broker} has a longer log than its master, which lost or changed its store. The slave replicates nothing, but a
    SYNC_MASTER still returns SEND_OK.
  remedy: >-
    Find out why the master has less: the slave may have the only copy of some messages. After the slave is repaired,
    restart the master, because it remembers the highest offset that a slave reported.
  procedures:
    resync-replica: If you can do without the slave's messages
  confirm: '`mqadmin brokerStatus` shows a higher commitLogMaxOffset on the slave than on the master.'

- id: slave-offset-mismatch
  impact: outage
  transient: seen
  fragments:
    - text: 'master pushed offset not equal the max phy offset in slave'
      class: [AutoSwitchHAClient, HAService]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'SLAVE: (?<slave>\d+) MASTER: (?<master>\d+)'
    - text: 'master pushed offset not equal the max phy offset in slave'
      class: [AutoSwitchHAClient, HAService]
      releases: '>=4.9.3 <=5.5.1'
  cause: >-
    The slave's log ends at {slave|one offset}, but the master sent from {master|another}. The slave drops the connection and requests data
    again from the end of its own log.
  candidates:
    - id: once
      cause: One transfer was out of step, and the next connection corrected that.
      check: The line does not repeat, and the slave's commitLogMaxOffset in `mqadmin brokerStatus` grows.
      remedy: No action is needed.
      ruledOutBy:
        - repeats: true
          because: the line repeats
    - id: deleted
      cause: The master has deleted the part of its log that the slave needs.
      check: The master's commitLogMinOffset in `mqadmin brokerStatus` is above the end of the slave's log.
      remedy: The slave cannot catch up by itself.
      procedures:
        resync-replica: If the line repeats
      ruledOutBy:
        - greater: [slave, master]
          because: the master sent from an offset that the slave already has
    - id: logs-differ
      cause: The two logs differ.
      check: Compare commitLogMinOffset and commitLogMaxOffset of both in `mqadmin brokerStatus`.
      remedy: Check that the master has all acknowledged messages.
      procedures:
        resync-replica: If it has, and the line repeats

- id: slave-cannot-append
  impact: outage
  transient: seen
  vague: true
  fragments:
    - { text: 'HAClient, dispatchReadRequest error', class: [DefaultHAClient, HAService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'failed to append data to commitLog', class: [DefaultMessageStore], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'appendToPhyQueue failed', class: [DefaultMessageStore], releases: '>=4.9.3 <=4.9.7' }
    - { text: 'appendData getLastMappedFile error', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
  cause: The slave could not append what its master sent.
  remedy: Check the slave's disk, and that mappedFileSizeCommitLog is the same on both.
  confirm: The line before this one in the slave's store.log has the reason.
  follows: [slave-offset-mismatch, disk-has-no-space, store-file-not-created]

- id: master-unreachable
  impact: outage
  transient: seen
  until: [connected-to-master, became-master]
  unreachable: true
  fragments:
    - text: 'HAClient connect to master'
      class: [AutoSwitchHAClient]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'connect to master (?!null)(?<master>\S+) failed'
  cause: The slave cannot connect to the HA port of its master ({master|address unknown}), so it replicates nothing.
  candidates:
    - id: down
      unreachable: true
      cause: The master is stopped.
      check: '`ss -ltn` on the master''s host does not list the port.'
      remedy: Start the master.
    - id: wrong-address
      unreachable: true
      cause: The master announces an address that the slave cannot reach, or its HA port is blocked.
      check: The port is open on the master's host, but a connection from the slave's host to the address in the line fails.
      remedy: >-
        Set brokerIP2 on the master to an address that slaves can reach, because brokerIP1 is not used for replication. Open the HA port
        (listenPort + 1).
  rules: [D12, D30/ha-port, D30/ha-address, D60]

- id: master-address-unknown
  impact: outage
  transient: seen
  tolerated: 3
  until: [connected-to-master, became-master]
  fragments:
    - text: 'HAClient connect to master'
      class: [AutoSwitchHAClient]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'connect to master null failed'
  cause: >-
    The slave has not been told the address of a master, so it replicates nothing. No master with its brokerName is registered at its
    NameServers, or none is elected.
  remedy: Start the master, with the same brokerName and NameServers as the slave.
  confirm: '`mqadmin clusterList` shows no BID 0 for its brokerName.'
  rules: [D60, D12/ha-master]
  follows: [no-electable-master, namesrv-unreachable, registration-failed]

- id: ha-connection-silent
  impact: degraded
  transient: seen
  fragments:
    - { text: 'housekeeping, found this connection[', class: [AutoSwitchHAClient, HAConnection], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'master not response some time', class: [AutoSwitchHAClient, HAService], releases: '>=4.9.3 <=5.5.1' }
  cause: A replication connection was silent for longer than haHousekeepingInterval, and was closed.
  candidates:
    - id: idle-slave
      cause: Up to 4.5.1, a slave that receives no messages sends no heartbeats, so its master drops it every 20 s.
      check: The slave runs 4.5.1 or older, and the line appears only while no messages are sent.
      remedy: Upgrade the slave to 4.5.2 or later. Until then, it reconnects by itself.
      ruledOutBy:
        - release: '>=4.5.2'
          because: slaves of this release send heartbeats while they are idle
        - entry: 'HAClient|AutoSwitch|master not response'
          because: that defect makes only a master with a fixed role log the line
      shownBy:
        - release: '<4.5.2'
          repeats: true
    - id: paused
      cause: The other broker was paused or overloaded, or the network dropped packets.
      check: The other broker's logs or GC log have a gap at that time.
      remedy: Check the other broker and the network.
    - id: rare-heartbeats
      cause: haSendHeartbeatInterval is not well below haHousekeepingInterval.
      check: '`mqadmin getBrokerConfig` shows both settings. Compare those of the two brokers.'
      remedy: Restore the defaults, 5000 and 20000.
      ruledOutBy:
        - settings: { broker.haSendHeartbeatInterval: '5000', broker.haHousekeepingInterval: '20000' }
          because: both settings have their defaults

- id: ha-connection-closed
  impact: notice
  transient: seen
  seenHealthy: true
  fragments:
    - { text: 'processReadEvent error', class: [AutoSwitchHAConnection, HAConnection], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'processReadEvent exception', class: [DefaultHAConnection, HAConnection], releases: '>=4.9.3 <=5.5.1' }
    - text: 'read socket['
      class: [DefaultHAConnection, HAConnection]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'read socket\[.*\] < 0'
    - { text: 'report max offset to master failed', class: [AutoSwitchHAClient], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'reportSlaveMaxOffset', class: [AutoSwitchHAClient, HAService], releases: '>=4.9.3 <=5.5.1' }
    - text: 'IOException: Broken pipe'
      origin: java
      pattern: 'WriteSocketService'
  cause: >-
    The other side closed a replication connection, as it does when it stops or changes its role. A port check on the HA port looks the
    same.
  remedy: No action is needed unless it repeats. In that case, read store.log of the other broker, or move the health check to listenPort.
  confirm: The address in the line is that of a broker that restarted.
  rules: [D20/ha]
  follows: [slave-offset-mismatch, slave-ahead-of-master, ha-port-stranger, no-common-epoch]

- id: slave-ack-timeout
  impact: degraded
  transient: seen
  ambiguous: true
  fragments:
    - { text: 'FLUSH_SLAVE_TIMEOUT', class: [SendStatus], releases: '>=4.9.3 <=5.5.1' }
    - { text: ' to slave timeout, ', class: [GroupTransferService], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'do sync transfer other node, wait return, but failed', class: [CommitLog], releases: '>=4.5.1 <=4.9.0' }
  cause: The master stored a message, but a slave did not acknowledge it in time. The slave is slow, far behind or disconnected.
  remedy: Check the slave's disk and the network, and that inSyncReplicas is not above the number of running replicas.
  confirm: '`mqadmin haStatus` (5.x), or "fall behind master" in the master''s broker.log, shows the lag.'
  rules: [D17/acks-above, D17/acks-all]
  follows: [master-unreachable, master-address-unknown, slave-offset-mismatch, ha-connection-silent, no-common-epoch, ha-flow-control]
  see: [store.log]

- id: slave-not-available
  impact: outage
  transient: expected
  fragments:
    - { text: 'SLAVE_NOT_AVAILABLE', class: [SendStatus], releases: '>=4.9.3 <=5.5.1' }
  cause: A SYNC_MASTER has no connected slave within the allowed lag, so the message is stored only on the master.
  remedy: >-
    Start a slave with the same brokerName, and let it reach brokerIP2 of the master on the HA port (listenPort + 1). Without a slave, use
    ASYNC_MASTER.
  confirm: '`mqadmin clusterList` lists the slave, and its store.log shows whether it connects.'
  rules: [D18/waits-in-vain, D12/ha-unset, D12/ha-master, D60, D30/ha-port, D30/ha-address]
  follows: [master-unreachable, master-address-unknown, slave-offset-mismatch, slave-ahead-of-master]

- id: too-few-in-sync
  impact: outage
  transient: expected
  fragments:
    - { text: 'in-sync replicas not enough', class: [SendMessageProcessor], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'IN_SYNC_REPLICAS_NOT_ENOUGH', class: [CommitLog], releases: '>=5.1.4 <=5.5.1' }
  cause: The master refuses messages because fewer replicas are in sync than minInSyncReplicas or inSyncReplicas requires.
  remedy: Bring the missing replica back, or lower the setting if you accept fewer copies.
  confirm: Run `mqadmin getSyncStateSet` in controller mode, otherwise `mqadmin haStatus`.
  rules: [D17, D18/waits-in-vain]
  follows: [master-unreachable, master-address-unknown, no-common-epoch, slave-offset-mismatch, slave-before-first-epoch]

- id: ha-flow-control
  impact: degraded
  fragments:
    - { text: 'Trigger HA flow control', class: [AutoSwitchHAConnection], releases: '>=5.1.4 <=5.5.1' }
  cause: Replication is throttled by maxHaTransferByteInSecond.
  remedy: Raise the limit, or disable haFlowControlEnable, if slaves fall behind.
  confirm: The line shows the limit and the current speed.

- id: epoch-entry-missing
  impact: outage
  fragments:
    - { text: 'Failed to find epochEntry with epoch', class: [AutoSwitchHAConnection], releases: '>=5.1.4 <=5.5.1' }
  issue: reelected-master-loses-its-slaves
  confirm: '`mqadmin getBrokerEpoch` shows that the slave lacks the master''s latest epoch.'

- id: slave-before-first-epoch
  impact: outage
  fragments:
    - { text: 'Failed to find an epochEntry to match nextTransferFromWhere', class: [AutoSwitchHAConnection], releases: '>=5.1.4 <=5.5.1' }
  issue: late-slave-never-joins-after-upgrade
  confirm: "`mqadmin getBrokerEpoch` shows that the offset in the line is below the start of the master's first epoch."

- id: slave-on-former-master
  impact: outage
  fragments:
    - text: 'Error when ha client process read request'
      class: [AutoSwitchHAClient]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'NegativeArraySizeException'
  cause: A slave received a frame of negative length. It stays connected, but no longer replicates.
  candidates:
    - id: former-master
      issue: slave-stays-with-former-master
      cause: After an election, it connected to the former master.
      check: "`mqadmin haStatus` on the slave shows an address that is not the current master's."
      remedy: Restart the slave. Run getSyncStateSet after each election.
      shownBy:
        - release: '>=5.0.0 <5.3.4'
    - id: reelected-master
      issue: reelected-master-sends-past-its-epoch
      cause: Its master was elected again, and sent data past the end of its epoch.
      check: The slave logged "master doesn't change" just before, and `mqadmin haStatus` on it shows the current master.
      remedy: Restart the slave.
  follows: [slave-before-first-epoch]

- id: no-common-epoch
  impact: outage
  fragments:
    - { text: 'Failed to find a consistent point between masterEpoch', class: [AutoSwitchHAClient], releases: '>=5.1.4 <=5.5.1' }
  cause: The slave and its master have no epoch in common, so the slave cannot tell where their logs diverge, and stays out of the SyncStateSet.
  candidates:
    - id: resumed-epoch
      cause: >-
        The master restarted within its epoch, and moved the start of that epoch to the end of its log (known issue
        resumed-epoch-loses-its-start).
      check: '`mqadmin getBrokerEpoch` shows the same epoch on both, with different start offsets.'
      remedy: Check that the master has all acknowledged messages.
      procedures:
        resync-replica: If it has
      shownBy:
        - entry: 'masterEpoch:\[EpochEntry\{epoch=(\d+), startOffset=([1-9]\d*),[^\]]*\] and slaveEpoch:\[EpochEntry\{epoch=\1, startOffset=(?!\2,)[^,]*,[^,]*\]'
    - id: epochs-lost
      cause: An epoch file was lost or copied, or the controllers lost their data.
      check: '`mqadmin getBrokerEpoch` shows an empty list, or the slave has a higher epoch than the master.'
      remedy: Check that the master has all acknowledged messages.
      procedures:
        resync-replica: If it has
    - id: offline-too-long
      cause: The slave was offline for longer than the master keeps its log.
      check: '`mqadmin getBrokerEpoch` shows that the master''s first epoch is later than the slave''s last.'
      remedy: Check that the master has all acknowledged messages.
      procedures:
        resync-replica: If it has
  mode: controller
  rules: [D11, D50/epochs-left]
  follows: [epoch-entry-missing, epoch-went-back]

- id: truncation-failed
  impact: outage
  fragments:
    - { text: 'truncate log failed in handshake state', class: [AutoSwitchHAClient], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to truncate slave log to', class: [AutoSwitchHAClient], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'is not align, truncate failed', class: [DefaultMessageStore], releases: '>=5.1.4 <=5.5.1' }
  cause: The slave could not truncate its log to the point that it shares with the master, so it does not replicate.
  remedy: Check that the master has all acknowledged messages.
  procedures:
    resync-replica: If it has
  mode: controller
  confirm: '`mqadmin getBrokerEpoch` shows different offsets for one epoch.'
  rules: [D11/split]
  follows: [no-common-epoch]

- id: epoch-went-back
  impact: outage
  ambiguous: true
  fragments:
    - text: '< lastEpoch '
      class: [AutoSwitchHAService]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'newMasterEpoch (?<new>\d+) < lastEpoch (?<last>\d+)'
    - { text: '< lastEpoch ', class: [AutoSwitchHAService], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The controllers announce an epoch ({new|see the line}) below the last one ({last|see the line}) in the broker's store, so the broker
    refuses its role. The controllers have lost their data, or the store comes from another group.
  confirm: Compare `mqadmin getSyncStateSet` with the broker's epochFileCheckpoint.
  rules: [D11/stale, D15, D50/controller-left]

- id: epoch-without-messages
  impact: notice
  seenHealthy: true
  fragments:
    - text: 'is not bigger than lastEntry'
      class: [EpochFileCache]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'epoch=(\d+), startOffset=(\d+),.*lastEntry EpochEntry\{epoch=(?!\1,)\d+, startOffset=\2,'
  cause: >-
    No message was stored between two elections, so the broker did not record the new epoch. That is harmful only if the former master
    stored unreplicated messages in the meantime.
  remedy: No action is needed after an orderly failover. After a network partition, see the known issue idle-failover-mixes-epochs.
  confirm: '`mqadmin getBrokerEpoch` lacks the epoch that `mqadmin getSyncStateSet` shows.'

- id: epoch-known
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - text: 'is not bigger than lastEntry'
      class: [EpochFileCache]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'epoch=(\d+),.*lastEntry EpochEntry\{epoch=\1,'
  cause: The slave received an epoch that it already has, for example after it reconnects.
  remedy: No action is needed.
  confirm: Both epochs in the line are the same.

- id: empty-epoch-file
  impact: start
  fragments:
    - text: 'CheckpointFile.read'
      class: [CheckpointFile]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'NumberFormatException[^]*EpochFileCache'
  issue: emptied-epoch-file-stops-broker
  confirm: epochFileCheckpoint in the store is empty.

- id: epoch-file-unusable
  impact: start
  fragments:
    - { text: 'Error happen when init epoch entries from epochFile', class: [EpochFileCache], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Error happen when flush epochEntries', class: [EpochFileCache], releases: '>=5.1.4 <=5.5.1' }
  cause: The broker cannot read or write its epoch file.
  remedy: Point storePathEpochFile at a file, not a folder, that the broker can write.
  procedures:
    restore-file: If the file is empty and its .bak is intact
    resync-replica: If it is damaged otherwise, and another broker is master
  mode: controller
  confirm: '`doctor --store` checks the file.'
  rules: [D11/folder, D11/lost, D11/stops]
  follows: [permission-denied, disk-has-no-space]

- id: ha-protocol-mismatch
  impact: outage
  transient: seen
  ambiguous: true
  fragments:
    - { text: 'State not matched, masterState', class: [AutoSwitchHAClient], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Current state illegal', class: [AutoSwitchHAConnection], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    Master and slave disagree about the state of their replication connection. A single occurrence around a role change is harmless.
    Otherwise only one of them is in controller mode, or something else writes to the HA port.
  remedy: Use the same mode on all replicas of the group, and keep other programs off the HA port.
  confirm: Compare enableControllerMode of the replicas.
  rules: [D7/half, D20/ha]

- id: offsets-not-copied
  impact: data
  fragments:
    - text: 'SyncConsumerOffset Exception'
      class: [SlaveSynchronize]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'not support unquoted name'
  issue: consumer-offsets-not-copied
  confirm: consumerOffset.json of a slave does not change while consumers work.

- id: attributes-not-copied
  impact: outage
  fragments:
    - text: 'SyncTopicConfig Exception'
      class: [SlaveSynchronize]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'only add attribute is supported'
    - text: 'SyncSubscriptionGroup Exception'
      class: [SlaveSynchronize]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'only add attribute is supported'
  issue: topics-with-attributes-vanish-from-slaves
  confirm: topics.json or subscriptionGroup.json of that broker lacks entries that its master had.

- id: timer-off-on-master
  impact: degraded
  fragments:
    # 5.0.0 and 5.1.0 log the failed request for the checkpoint with the text of another task.
    - text: 'SyncSubscriptionGroup Exception'
      class: [SlaveSynchronize]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'The checkpoint is null'
    - text: 'syncTimerCheckPoint Exception'
      class: [SlaveSynchronize]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'The checkpoint is null'
    - text: 'SyncTimerMetrics Exception'
      class: [SlaveSynchronize]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'The timer message store is null'
    - { text: 'checkpoint is null', class: [AdminBrokerProcessor], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'The timer message store is null', class: [AdminBrokerProcessor], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The master has timerWheelEnable = false, and a slave keeps asking for the state of its timer. Topics, groups and offsets are still
    copied.
  candidates:
    - id: asks-in-any-case
      cause: Before 5.1.1, a slave asks whatever its own setting is.
      check: The slave runs 5.0.0 or 5.1.0.
      remedy: Give all replicas the same timerWheelEnable. The lines are then harmless, and stop with 5.1.1.
      ruledOutBy:
        - release: '>=5.1.1'
          because: this release asks only if its own timer is enabled
      shownBy:
        - release: '<5.1.1'
    - id: settings-differ
      cause: The slave has timerWheelEnable = true, which is the default.
      check: '`mqadmin getBrokerConfig` shows different values on the two replicas.'
      remedy: Give all replicas the same timerWheelEnable, and restart those that you changed.
      ruledOutBy:
        - release: '<5.1.1'
          because: this release asks in any case
      shownBy:
        - release: '>=5.1.1'

- id: metadata-sync-failed
  impact: degraded
  transient: seen
  vague: true
  fragments:
    - { text: 'SyncTopicConfig Exception', class: [SlaveSynchronize], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'SyncConsumerOffset Exception', class: [SlaveSynchronize], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'SyncDelayOffset Exception', class: [SlaveSynchronize], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'SyncSubscriptionGroup Exception', class: [SlaveSynchronize], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'SyncMessageRequestMode Exception', class: [SlaveSynchronize], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'syncTimerCheckPoint Exception', class: [SlaveSynchronize], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'SyncTimerMetrics Exception', class: [SlaveSynchronize], releases: '>=5.1.4 <=5.5.1' }
  cause: A request with which the slave copies its master's metadata failed. After a failover, that table would be out of date.
  candidates:
    - id: unreachable
      unreachable: true
      cause: The slave cannot reach the master.
      check: Connect to the address in the line from the slave's host, and to the port 2 below it.
      remedy: Start the master, and let the slave reach its brokerIP1 and listenPort.
      ruledOutBy:
        - entry: 'wait response on the channel'
          because: the request was sent on an open connection
      shownBy:
        - entry: 'RemotingConnectException'
    - id: late
      unreachable: true
      cause: The master is overloaded or paused, and does not respond in time.
      check: The exception below the line is a RemotingTimeoutException.
      remedy: Look at the load, the GC log and the kernel log of the master.
      ruledOutBy:
        - entry: 'RemotingConnectException'
          because: the slave could not connect
    - id: denied
      cause: The master has access control enabled, and refuses the slave.
      check: The exception below the line mentions an account or a permission.
      remedy: Give the slave an account, or put it on the master's allow list.
      ruledOutBy:
        - entry: 'Remoting(?:Connect|Timeout|SendRequest)Exception'
          because: the master did not answer
        - entry: 'CODE: (?!16\b)\d+ +DESC: (?!.*(?:[Aa]cl|[Aa]uth|[Pp]ermission|accessKey))'
          because: the master's answer is not about access
        - settings: { broker.aclEnable: 'false', broker.authenticationEnabled: 'false' }
          because: the brokers have no access control
    - id: failed
      cause: The master received the request, and could not serve it.
      check: The exception below the line has a CODE and a DESC. Read the master's broker.log at that time.
      remedy: Fix what DESC reports, and give all replicas the same release and settings.
      ruledOutBy:
        - entry: 'Remoting(?:Connect|Timeout|SendRequest)Exception'
          because: the master did not answer
  rules: [D63, D56]
  follows:
    - acl-no-key
    - acl-unknown-key
    - acl-bad-signature
    - acl-needs-admin
    - auth-no-user
    - auth-unknown-user
    - auth-bad-signature
    - offsets-not-copied
    - vip-port-unreachable
    - broker-unreachable
    - connect-failed

- id: slave-lost-connection
  impact: notice
  transient: expected
  fragments:
    - { text: 'is still in syncStateSet, but has lost its connection', class: [AutoSwitchHAService], releases: '>=5.1.4 <=5.5.1' }
  cause: A slave in the SyncStateSet has disconnected. Consumers get no newer messages until it returns or is removed from the set.
  remedy: No action is needed if the slave restarts. Otherwise check it, and that the master reaches the controllers.
  confirm: '`mqadmin getSyncStateSet` shows that the set shrinks.'

- id: slave-far-behind
  impact: degraded
  transient: expected
  fragments:
    - text: 'fall behind master'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '[Ss]lave fall behind master:? (?<bytes>[1-9]\d{8,14}) ?bytes'
  cause: The master reports that its slave is {bytes|very many} bytes behind.
  candidates:
    - id: no-slave
      cause: The master has no slave, and reports the size of its own log.
      check: '`mqadmin clusterList` lists no slave for its brokerName.'
      remedy: No action is needed if it is meant to run alone.
      harmless: true
    - id: not-connected
      cause: A slave runs, but cannot connect to the master's HA port.
      check: The number equals commitLogMaxOffset in `mqadmin brokerStatus`, and the slave's store.log shows no connection.
      remedy: Let the slave reach brokerIP2 of the master on the HA port (listenPort + 1).
    - id: catching-up
      cause: The slave is catching up, or is too slow.
      check: The slave's commitLogMaxOffset in `mqadmin brokerStatus` grows.
      remedy: If the number shrinks, wait. Otherwise check the slave's disk and the network.
  rules: [D12/ha-unset, D12/ha-master, D30/ha-port, D30/ha-address, D60]
  follows:
    - master-unreachable
    - master-address-unknown
    - slave-offset-mismatch
    - no-common-epoch
    - slave-before-first-epoch
    - slave-on-former-master
    - ha-flow-control
  see: [store.log]

- id: pre-online-failed
  impact: outage
  transient: expected
  fragments:
    - { text: 'Wait HA connection establish with', class: [HAConnectionStateNotificationService], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'wait for handshake completion failed', class: [BrokerPreOnlineService], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Broker preOnline error', class: [BrokerPreOnlineService], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    With enableSlaveActingMaster, a returning broker first synchronizes with the broker that acted as master in its place. That failed, so
    it stays offline.
  remedy: Let the replicas reach each other's HA port and brokerIP2, in both directions.
  confirm: '`mqadmin clusterList` does not list the broker, and `mqadmin haStatus` shows no connection.'
  rules: [D12/ha-unset, D85]
  follows: [master-unreachable, master-address-unknown]

- id: escape-failed
  impact: degraded
  transient: expected
  fragments:
    - { text: 'Put message failed, enableSlaveActingMaster', class: [EscapeBridge], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'putMessageToRemoteBroker failed', class: [EscapeBridge], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Escaping failed! cost', class: [EscapeBridge], releases: '>=5.1.4 <=5.5.1' }
  cause: A broker that is not a master had to store a delayed, transactional or retried message, and found no other master to send it to.
  remedy: Bring the master back, or set enableRemoteEscape = true and create the topic on another broker group.
  confirm: '`mqadmin topicRoute` shows a writable master for the topic.'

- id: slave-check-ended
  impact: outage
  fragments:
    - text: 'AutoSwitchHAService.maybeShrinkSyncStateSet'
      class: [AutoSwitchHAService]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'ConcurrentModificationException'
  issue: slave-check-ends-for-good
  confirm: '`mqadmin getSyncStateSet` still lists a slave that is gone.'

- id: slave-recreates-topics
  impact: degraded
  fragments:
    - text: 'delete topic config OK'
      class: [TopicConfigManager]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'topic: (?:TopicConfig \[topicName=)?(?:SELF_TEST_TOPIC|OFFSET_MOVED_EVENT|SCHEDULE_TOPIC_XXXX)\b'
    - text: 'delete subscription group OK'
      class: [SubscriptionGroupManager]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'groupName=(?:TOOLS_CONSUMER|SELF_TEST_C_GROUP)\b'
  issue: slaves-recreate-all-topics
  confirm: A slave logs the deletion of every topic, including the system topics, every few seconds.

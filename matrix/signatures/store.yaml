# Loading, recovering and writing the message store.

- id: queue-file-size
  impact: start
  fragments:
    - text: 'length not matched message store config value'
      class: [MappedFileQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?<file>\S*consumequeue\S*)\s+(?<size>\d+) length'
  cause: >-
    The broker does not start (exit code 253): the queue file {file|that the line names} has {size|another number of} bytes, and the broker
    is configured for a different size.
  remedy: >-
    If the other queue files have this size too, set mappedFileSizeConsumeQueue = {size|that size}. Releases up to 4.5.1 spelt the key
    with one p. If only this file differs, it was truncated.
  procedures:
    rebuild-queues: To repair a truncated file
    resync-replica: If the file is truncated and another replica is intact
  confirm: Compare `ls -l` of the queue files with the setting, or run `doctor --store`.
  rules: [D65, D50/size-left]

- id: store-file-size
  impact: start
  fragments:
    - text: 'length not matched message store config value'
      class: [MappedFileQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?<file>\S+)\s+(?<size>\d+) length'
    - { text: 'length not matched message store config value', class: [MappedFileQueue], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    The broker does not start: the store file {file|that the line names} has {size|another number of} bytes, and the broker is configured
    for a different size. The setting changed, or the file was truncated by a full disk or a copy.
  remedy: >-
    If all files in that folder have this size, set mappedFileSizeCommitLog = {size|that size} (for DLedger's files, the size they were
    created with).
  procedures:
    remove-empty-log-file: If the last file has length 0
    resync-replica: If a file is truncated and another replica is intact
  confirm: Compare `ls -l` of the folder with the setting, or run `doctor --store`.
  rules: [D65, D50/size-left]

- id: store-locked
  impact: start
  fragments:
    - { text: 'MQ already started', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
  cause: 'Another broker holds the lock of this store: the broker is already running, or two brokers have the same storePathRootDir.'
  remedy: >-
    If the broker was started twice, leave the first running. Otherwise give each broker its own storePathRootDir and
    storePathCommitLog. Deleting the lock file would let both write to the same store.
  confirm: '`fuser <store>/lock` names the other process.'
  rules: [D10/folder, D10/copied, D33/shared, D44/one-volume, D44/overlap]

- id: rocksdb-locked
  impact: start
  fragments:
    - { text: 'Failed to load rocksdb for auth_', class: [LocalAuthenticationMetadataProvider], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'While lock file', origin: library }
    - { text: 'lock hold by current process', origin: library }
  cause: A RocksDB folder cannot be opened, usually because another broker or proxy with the same folder holds its lock.
  remedy: Stop the other process, or give each one its own storePathRootDir and authConfigPath.
  confirm: '`fuser` on the LOCK file in that folder names the other process.'
  rules: [D10/folder]

- id: store-table-damaged
  impact: start
  fragments:
    - text: 'failed, and try to load backup file'
      class: [ConfigManager]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'load (?<file>\S+) failed'
    - { text: 'ConfigManager.loadBak', origin: java }
  cause: >-
    The table {file|in store/config} cannot be parsed, for example after a power loss or a full disk. The broker tries the .bak file, and
    does not start if that is damaged too.
  confirm: 'Open the file and its .bak: both must be complete JSON. `doctor --store` checks them.'
  rules: [D95/unreadable, D95]

- id: version-counter
  impact: start
  fragments:
    - text: 'JSONException'
      origin: library
      pattern: '(?:[Ii]nteger|int) overflow[^]*(?:DataVersion|TimerMetrics|ConfigManager)'
  issue: version-counter-stops-start
  confirm: A file in store/config has a "counter" above 2147483647.

- id: empty-log-file
  impact: start
  fragments:
    - text: 'length not matched message store config value'
      class: [MappedFileQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'commitlog[\\/]\d+\s+0 length'
  issue: empty-log-file-stops-start
  confirm: The file is the last one in its folder, and the broker had crashed.

- id: empty-queue-file
  impact: start
  fragments:
    - text: 'ConsumeQueue.correctMinOffset'
      class: [ConsumeQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'IllegalArgumentException'
  issue: empty-queue-file-stops-start
  confirm: The last file of a queue in consumequeue has only zeros.

- id: queue-type
  impact: start
  fragments:
    - { text: 'The queue type of topic:', class: [ConsumeQueueStore], releases: '>=5.1.4 <=5.5.1' }
  cause: The store has a queue whose type does not match the topic's attributes in topics.json, so the broker does not start.
  remedy: Find out where this topics.json came from.
  procedures:
    restore-file: If you have the one that belongs to this store
  confirm: Compare queue.type of the topic with the folders consumequeue and batchconsumequeue.

- id: store-not-loaded
  impact: start
  vague: true
  fragments:
    - text: 'Try to shutdown service thread:'
      class: [ServiceThread]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\bmain - Try to shutdown service thread:AllocateMappedFileService'
    - text: 'load consume queue '
      class: [ConsumeQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'load consume queue \S+ Failed'
    - text: 'load commit log '
      class: [CommitLog]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'load commit log Failed'
    - { text: 'BrokerController#initialize: unexpected error', class: [BrokerController], releases: '>=5.1.4 <=5.5.1' }
    - text: 'Failed to initialize'
      class: [BrokerController, RocksDBConfigToJsonCommand]
      releases: '4.9.3 || 4.9.7 || 5.5.0 || 5.5.1'
      pattern: '- Failed to initialize\s*\n'
  cause: The broker aborted its startup and exited, because it could not load its store or the tables in it.
  remedy: Read the last warning or error before this time in store.log, and fix the problem that it reports.
  confirm: The broker exits with code 253, and broker.log has no "boot success" after this line.
  follows:
    - queue-file-size
    - store-file-size
    - empty-log-file
    - store-table-damaged
    - version-counter
    - empty-queue-file
    - delay-levels
    - permission-denied
    - disk-has-no-space
    - dledger-store-damaged
    - rocksdb-locked
    - map-failed
    - queue-type
    - java-modules
    - store-plugin
    - dledger-not-a-peer
    - dledger-self-address
  see: [store.log]

- id: shutdown-after-failed-start
  impact: start
  vague: true
  fragments:
    - text: 'BrokerController.shutdown'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NullPointerException[^]*BrokerStartup\.(?:createBrokerController|main)'
    # The top of that stack trace. Java 14 and later add the message.
    - { text: 'getMessageStore()" is null', origin: java }
    - text: 'ScheduleMessageService.configFilePath'
      class: [ScheduleMessageService]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NullPointerException'
  cause: The broker failed to start, and then failed again while it shut down. This NullPointerException hides the reason.
  candidates:
    - id: table-damaged
      cause: A table in store/config is damaged, so the broker stopped before it had a store.
      check: Look for "load … failed" in broker.log, or run `doctor --store`.
      remedy: Follow what `doctor --store` says about that table.
    - id: unwritable
      cause: The broker cannot write its store folder.
      check: broker.log is missing or has "Permission denied", and the broker starts without mounted folders.
      remedy: Make the store and log folders writable for the user of the broker (3000 in Apache's images).
    - id: store-not-loaded
      cause: The broker could not load the files of its store.
      check: store.log has a warning or an error just before this time.
      remedy: Fix the problem that store.log reports.
      ruledOutBy:
        - entry: 'getMessageStore\(\)" is null|configFilePath'
          because: the broker stopped before it had a store
  rules: [D33/unwritable]
  follows: [permission-denied, store-table-damaged, store-not-loaded, queue-file-size, store-file-size, empty-log-file, delay-levels]
  see: [broker.log, store.log]

- id: disk-has-no-space
  impact: outage
  fragments:
    - { text: 'No space left on device', origin: java }
    - { text: 'Disk quota exceeded', origin: java }
  cause: A write failed because the disk has no space or no inodes left.
  remedy: Free space outside the store, or enlarge the disk. Do not delete files of the commit log by hand.
  confirm: Run `df -h` and `df -i` for the store and the logs.
  rules: [D57/full]

- id: disk-marked-full
  impact: outage
  fragments:
    # The log and the queues can be on different disks, which `address` keeps apart.
    - text: ', so mark disk full'
      class: [DefaultMessageStore]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?:(?<address>physic|logics) disk .*)?, so mark'
    - text: 'service not available now'
      class: [SendMessageProcessor]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?:CL|CQ|INDEX):\s+(?<used>0\.9\d|1\.0\d)'
  cause: The disk of the store is more than 90% full, so the broker refuses messages. Other data on the same partition counts too.
  confirm: Run `df -h` for the store. The broker accepts messages again automatically once there is free space.
  rules: [D57/full, D80]
  until: [disk-marked-ok]

- id: disk-cleanup
  impact: degraded
  fragments:
    - { text: 'disk maybe full soon, so reclaim space', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'disk space will be full soon, but delete file failed', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    The disk of the store is above diskMaxUsedSpaceRatio. At 85% and above, the broker deletes old messages whether or not they were
    consumed.
  confirm: Run `df -h` for the store.
  rules: [D57/tight, D57/deletes]
  follows: [disk-marked-full, disk-has-no-space]

- id: store-not-writable
  impact: outage
  vague: true
  transient: expected
  fragments:
    - { text: 'service not available now', class: [SendMessageProcessor], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'message store is not writeable', class: [HookUtils], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'the message store is not writable', class: [DefaultMessageStore], releases: '>=4.9.3 <=4.9.7' }
  cause: The broker refuses messages.
  candidates:
    - id: disk-full
      cause: Its disk is more than 90% full.
      check: CL, CQ or INDEX in the message is 0.90 or more, or `df -h` shows that for the store.
      remedy: Free space outside the store, or enlarge the disk.
      ruledOutBy:
        - entry: 'CL: +(?:0\.[0-7]|-1)\S* +CQ: +(?:0\.[0-7]|-1)\S* +INDEX: +(?:0\.[0-7]|-1)'
          because: the message shows that the disk has room
        - entry: 'putMessage is forbidden (?:[2468]|1[024])\b'
          because: the flags in the line do not include that of a full disk
      shownBy:
        # The flags have bit 16 or 64.
        - entry: 'putMessage is forbidden (?:1[68]|2\d|30|48|[5-9]\d|1\d\d)\b'
    - id: not-master
      cause: It is a slave, or a DLedger member that is not the leader.
      check: '`mqadmin clusterList` shows a BID other than 0 for its address.'
      remedy: Let clients refresh their routes. If the group has no master, start one.
      ruledOutBy:
        - entry: 'is not writ(?:e)?able'
          because: a slave logs another line
    - id: stopping
      cause: It is starting or shutting down.
      check: Its broker.log has "boot success" or "Shutdown hook was invoked" at that time.
      remedy: Let producers retry.
    - id: write-failed
      cause: A write to a store file failed, and the broker has blocked its store.
      check: Its store.log has an error about that file before the first refusal.
      remedy: Fix that error, and restart the broker.
      shownBy:
        # The flags have bit 2, 4 or 8.
        - entry: 'putMessage is forbidden (?!(?:0|16|32|48|64|80|96|112)\b)\d'
  rules: [D57/full]
  follows: [queue-write-failed, disk-marked-full, disk-has-no-space, write-to-slave, map-failed, dledger-disk-full, dledger-no-quorum]
  see: [store.log]

- id: store-fenced
  impact: outage
  transient: seen
  until: [became-master, became-slave]
  fragments:
    - text: 'message store is not writeable'
      class: [HookUtils]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'is forbidden 32\b'
  cause: The broker is in controller mode and has not been given a role since it started, so it refuses messages.
  remedy: Check that the controllers have a leader, and that the broker reaches them.
  confirm: '`mqadmin getSyncStateSet` shows whether its group has a master.'
  follows: [controllers-unreachable, controller-address-empty, no-electable-master, broker-has-no-role]
  see: [controller.log]

- id: write-to-slave
  impact: outage
  transient: seen
  ambiguous: true
  fragments:
    - { text: 'message store is in slave mode, so putMessage is forbidden', class: [HookUtils], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'broke role is slave, so putMessage is forbidden', class: [DefaultMessageStore], releases: '>=4.9.3 <=4.9.7' }
    - text: 'Message store is slave mode, so end transaction is forbidden'
      class: [EndTransactionProcessor]
      releases: '>=4.9.3 <=5.5.1'
  cause: A slave was asked to store messages. Clients had an old route after a failover, or a slave is registered with brokerId 0.
  remedy: Wait 30 s for clients to refresh their routes. If it continues, correct brokerRole and brokerId.
  confirm: '`mqadmin clusterList` shows which broker has BID 0.'
  rules: [D8/master-id, D8/doubled]

- id: map-failed
  impact: outage
  fragments:
    - { text: 'OutOfMemoryError: Map failed', origin: java }
    - { text: 'IOException: Map failed', origin: java }
    - { text: 'Failed to map file', class: [DefaultMappedFile, MappedFile], releases: '>=4.9.3 <=5.5.1' }
  cause: A store file could not be mapped into memory.
  candidates:
    - id: map-count
      cause: The process has reached vm.max_map_count.
      check: Compare `wc -l /proc/<pid>/maps` with `sysctl vm.max_map_count`.
      remedy: Raise vm.max_map_count; 655360 is usual.
    - id: address-space
      cause: The process has too little virtual memory.
      check: /proc/<pid>/limits has a "Max address space", or `java -version` does not say 64-Bit.
      remedy: Remove `ulimit -v`, and use a 64-bit JDK.

- id: store-file-not-created
  impact: outage
  vague: true
  fragments:
    - { text: 'create mapped file failed, server is busy or broken', class: [SendMessageProcessor], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'create mapped file1 error', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'create mapped file2 error', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Create mapped file1 error', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'create mmap timeout', class: [AllocateMappedFileService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Failed to create file', class: [DefaultMappedFile, MappedFile], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker could not create the next file of its commit log in time.
  remedy: >-
    Check that the store is writable and has room for a file of 1 GB, and that there is enough memory. store.log has the exception.
  confirm: Run `df -h` and `ls -ld` for the commitlog folder.
  follows: [permission-denied, disk-has-no-space, map-failed, store-pool-empty, open-files-limit, java-modules, direct-memory-exhausted]
  see: [store.log]

- id: store-pool-empty
  impact: outage
  fragments:
    - { text: 'TransientStorePool is not enough', class: [AllocateMappedFileService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'TransientStorePool only remain', class: [TransientStorePool], releases: '>=4.9.3 <=5.5.1' }
  cause: The buffers of transientStorePoolEnable are exhausted, so the broker refuses messages as busy.
  remedy: Raise transientStorePoolSize if there is memory for it, or disable the pool. Check whether the disk keeps up.
  confirm: 'Each buffer is as large as a commit log file: compare their total with free memory.'
  rules: [D86/small-pool]

- id: disk-write-failed
  impact: data
  fragments:
    - { text: 'Error occurred when force data to disk', class: [DefaultMmapFile], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Error occurred when commit data to FileChannel', class: [DefaultMappedFile, MappedFile], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Input/output error', origin: java }
  cause: The operating system reported an error for a store file, so recent messages may not be on disk.
  remedy: Move traffic to another broker, and check the disk or the network file system before you use this broker again. If it still refuses messages then, restart it.
  confirm: '`dmesg` shows I/O errors at that time.'
  follows: [disk-has-no-space]

- id: slow-store
  impact: degraded
  transient: seen
  fragments:
    - { text: 'putMessage in lock cost time(ms)', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'putMessages in lock cost time(ms)', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - text: 'create mappedFile spent time(ms)'
      class: [AllocateMappedFileService]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'time\(ms\) \d{4}'
    - text: 'Flush data to disk costs'
      class: [CommitLog]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'costs \d{4}'
  cause: >-
    Single writes to the store took half a second or more: a slow or busy disk, swapping, memory reclaim, or a pause of the garbage
    collector.
  remedy: Give the store a faster, dedicated disk and enough page cache, and disable swap.
  confirm: Check `iostat -x 1`, `vmstat 1` and the GC log at these times.

- id: slow-send
  impact: degraded
  transient: seen
  vague: true
  fragments:
    - text: 'CommitLog#putMessage cost'
      class: [DefaultMessageStore]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'putMessage cost(?: (?<ms>\d+))?'
    - text: 'not in lock elapsed time(ms)'
      class: [DefaultMessageStore]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'time\(ms\)(?:=(?<ms>\d+))?'
    - text: 'not in lock eclipse time(ms)'
      class: [DefaultMessageStore]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'time\(ms\)(?:=(?<ms>\d+))?'
  cause: Storing a message took {ms|more than 500} ms, including the wait for the disk and for replicas.
  candidates:
    - id: timed-out
      cause: The broker waited in vain for a slave, or for the disk with SYNC_FLUSH. By default it gives up after 3 or 5 s.
      check: The lines have nearly the same duration, and producers get FLUSH_SLAVE_TIMEOUT or FLUSH_DISK_TIMEOUT.
      remedy: For FLUSH_SLAVE_TIMEOUT, check the slave and the network. Otherwise check the disk.
      ruledOutBy:
        - greater: [3000, ms]
          because: the wait was shorter than the default timeouts
    - id: slow
      cause: The disk or a replica was slow, or the garbage collector paused the broker.
      check: Check `iostat -x 1` and the GC log at these times, on this broker and on its replicas.
      remedy: Remove the cause of the delay.
  follows: [slow-store, slave-ack-timeout, flush-timeout, dledger-no-quorum]

- id: page-cache-busy
  impact: degraded
  transient: expected
  fragments:
    - { text: '[PCBUSY_CLEAN_QUEUE]', class: [BrokerFastFailure], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[PC_SYNCHRONIZED]', class: [SendMessageProcessor], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[REJECTREQUEST]', class: [NettyRemotingAbstract], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'OS page cache busy', class: [EndTransactionProcessor], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker rejects sends as busy.
  candidates:
    - id: slow-write
      cause: One write has held the commit log for more than a second.
      check: store.log has "putMessage in lock cost time" at these times, and `iostat -x 1` shows a busy disk.
      remedy: >-
        Reduce the load on the disk and memory, or add brokers, and let producers retry. If it persists for hours on an idle broker, restart
        it: see the known issue one-failure-refuses-sends-for-hours.
      shownBy:
        - entry: 'PCBUSY_CLEAN_QUEUE|PC_SYNCHRONIZED|OS page cache busy'
    - id: pool-empty
      cause: The buffers of transientStorePoolEnable are exhausted.
      check: store.log has "TransientStorePool only remain".
      remedy: Raise transientStorePoolSize if there is memory for it, or disable the pool.
      ruledOutBy:
        - entry: 'PCBUSY_CLEAN_QUEUE|PC_SYNCHRONIZED|OS page cache busy'
          because: that is reported as REJECTREQUEST
        - settings: { broker.transientStorePoolEnable: 'false' }
          because: transientStorePoolEnable is false
    - id: slave
      cause: The broker is a slave. Since 5.0.0, slaves reject sends with this message.
      check: '`mqadmin clusterList` shows a BID other than 0 for its address.'
      remedy: Let clients refresh their routes. If the group has no master, start one.
      ruledOutBy:
        - entry: 'PCBUSY_CLEAN_QUEUE|PC_SYNCHRONIZED|OS page cache busy'
          because: that is reported as REJECTREQUEST
        - release: '<5.0.0'
          because: slaves of this release give another answer
  follows: [store-pool-empty, slow-store]
  see: [store.log]

- id: send-queue-timeout
  impact: degraded
  fragments:
    - { text: '[TIMEOUT_CLEAN_QUEUE]', class: [BrokerFastFailure], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    Requests waited in the broker's queue for longer than allowed (waitTimeMillsInSendQueue, 200 ms for sends) and were rejected: the
    broker writes more slowly than they arrive.
  remedy: Let producers retry. Raise waitTimeMillsInSendQueue for short bursts; for sustained load use a faster disk or more brokers.
  confirm: watermark.log shows the queue, and store.log shows how long writes take.
  rules: [D83/spinning]
  follows: [slow-store, slave-ack-timeout, flush-timeout, slow-send]
  see: [store.log]

- id: thread-pool-full
  impact: degraded
  fragments:
    - { text: '[OVERLOAD]system busy', class: [NettyRemotingAbstract], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'too many requests and system thread pool busy', class: [NettyRemotingAbstract], releases: '>=4.9.3 <=5.5.1' }
  cause: One of the server's thread pool queues is full, so the server rejects requests.
  remedy: Find out what blocks the threads before you enlarge the pool, and lower the request rate or add servers.
  confirm: watermark.log shows which queue is full, and `jstack <pid>` shows what its threads are waiting for.
  follows: [slow-store]

- id: flush-timeout
  impact: degraded
  fragments:
    - { text: 'FLUSH_DISK_TIMEOUT', class: [SendStatus], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'do groupcommit, wait for flush failed', class: [CommitLog], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    With SYNC_FLUSH, the disk did not confirm a write within syncFlushTimeout. The message is stored, but may not survive a power loss.
  remedy: Use a disk with faster fsync, or ASYNC_FLUSH with synchronous replication.
  confirm: '`iostat -x 1` shows the write latency.'
  follows: [slow-store]

- id: record-damaged
  impact: data
  fragments:
    - { text: 'CRC check failed. bodyCRC', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'failed to check message CRC', class: [CommitLog], releases: '>=5.3.3 <=5.5.1' }
    - text: 'found a illegal magic code 0x'
      class: [CommitLog]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'code 0x(?!0\b)'
    - { text: '[BUG]read total count not equals msg total size', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
  cause: A record in the commit log cannot be read.
  candidates:
    - id: slave-stuck
      cause: >-
        The broker is running, and as a slave it does not skip the record: it has stopped building its queues, and serves nothing newer. Its
        log has probably diverged from that of a master which lost its last messages in a crash.
      check: The thread is ReputMessageService, the line repeats, and dispatchBehindBytes in `mqadmin brokerStatus` grows.
      remedy: Save the messages that only the slave has.
      procedures:
        resync-replica: After that
      ruledOutBy:
        - entry: '\bmain - '
          because: the broker logged the line during its recovery
        - settings: { broker.enableDLegerCommitLog: 'true' }
          because: a broker in DLedger mode skips such a record
        - entry: 'CRC|read total count'
          because: only a wrong magic code stops the queues
      shownBy:
        - entry: 'ReputMessageService'
          repeats: true
        - entry: 'ReputMessageService'
          settings: { broker.brokerRole: SLAVE, broker.brokerId: '[1-9]\d*' }
    - id: unfinished-write
      cause: The broker was killed or lost power during its last write. Recovery truncates the log there.
      check: store.log has "last shutdown abnormally" just before the line, and the log ends where that of a replica does.
      remedy: No action is needed if a replica has the message, or if it was never acknowledged.
      ruledOutBy:
        - entry: 'ReputMessageService'
          because: that thread runs only after the recovery
    - id: damaged-file
      cause: The disk or a copy damaged the file. A recovery that reaches the record drops all later messages on this broker.
      check: '`mqadmin brokerStatus` shows a higher commitLogMaxOffset on a replica.'
      remedy: Check the disk.
      procedures:
        resync-replica: If that replica has more data

# It follows no other signature, because freeing the disk does not unblock the store.
- id: queue-write-failed
  impact: data
  fragments:
    - { text: '[BUG]consume queue can not write', class: [ConsumeQueue], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'batch consume queue can not write', class: [BatchConsumeQueue], releases: '>=5.3.3 <=5.5.1' }
  cause: The broker could not write to a consume queue, and has blocked its store. It refuses messages until it is restarted.
  remedy: Check the space and permissions of the consumequeue folder, then restart the broker.
  procedures:
    rebuild-queues: Only if consumers miss messages after the restart
  confirm: store.log has the reason for the failed write above this line.

- id: queue-out-of-step
  impact: data
  ambiguous: true
  fragments:
    - { text: '[BUG]logic queue order maybe wrong', class: [ConsumeQueue], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'consume queue repeatedly, expectLogicOffset', class: [ConsumeQueue], releases: '>=4.9.3 <=5.5.1' }
    - { text: '[TooSmallCqOffset]', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    A consume queue does not match the commit log, for example after a crash or a truncation, or because files were deleted or copied
    separately. Consumers can miss messages or get them twice.
  remedy: Fix any problem with the disk first.
  procedures:
    rebuild-queues: If consumers miss messages
    resync-replica: If the master, or a replica that can take over, does not log this line
  confirm: >-
    Compare `mqadmin topicStatus` with a replica. If the broker was killed soon after it truncated its log, see the known issue
    truncated-messages-come-back.
  follows: [record-damaged, disk-has-no-space, disk-marked-full]

- id: store-files-have-gap
  impact: data
  fragments:
    - { text: '[BUG]The mappedFile queue''s data is damaged', class: [MappedFileQueue], releases: '>=4.9.3 <=5.5.1' }
  cause: 'The files of the commit log or a queue are not consecutive: one in the middle was deleted, or files of two stores were mixed.'
  remedy: Check in the line whether the gap is in a consume queue or in the commit log.
  procedures:
    rebuild-queues: If it is in a consume queue
    resync-replica: If another replica is intact
  confirm: The names of consecutive files must differ by exactly the file size.

- id: offset-outside-files
  impact: degraded
  fragments:
    - text: 'Offset not matched. Request offset'
      class: [MappedFileQueue]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'Request offset(?:: (?<requested>-?\d+), firstOffset: (?<first>\d+), lastOffset: (?<last>\d+))?'
  cause: The broker was asked for an offset that is in none of its files.
  candidates:
    - id: deleted
      cause: The file with that offset has expired or was deleted.
      check: The requested offset is below firstOffset in the line.
      remedy: If it does not stop, and a consumer requests the offset, reset the offset of its group.
      procedures:
        resync-replica: If a slave requests it
      ruledOutBy:
        - greater: [requested, first]
          because: the requested offset is above the first one
    - id: beyond-the-end
      cause: The log has lost its end, or a consumer or slave has the offset of another store.
      check: The requested offset is above lastOffset in the line.
      remedy: Find out why this broker has less. The one that asks may have the only copy of some messages.
      ruledOutBy:
        - greater: [first, requested]
          because: the requested offset is below the first one
        - entry: 'Request offset: (\d+), firstOffset: \d+, lastOffset: \1,'
          because: nothing beyond the end of the last file was requested
    - id: at-the-end
      cause: The last file is full, and the broker looked for the next one before it existed.
      check: The requested offset equals lastOffset, and no message is as large as mappedFileSize.
      remedy: No action is needed.
      harmless: true
      ruledOutBy: &not-at-the-end
        - greater: [requested, last]
          because: the requested offset is above the last one
        - greater: [last, requested]
          because: the requested offset is below the last one
    - id: oversized
      cause: A message did not fit into a whole file. It may have been acknowledged and lost (oversized-message-acknowledged).
      check: maxMessageSize allows messages as large as mappedFileSize in the line.
      remedy: Keep maxMessageSize well below mappedFileSizeCommitLog.
      ruledOutBy: *not-at-the-end
  follows: [slave-ahead-of-master, ha-port-stranger, store-files-have-gap]

- id: dispatch-too-late
  impact: data
  fragments:
    - { text: 'is smaller than minPyOffset', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
  cause: Files of the commit log were deleted before their messages were dispatched to the consume queues, so consumers never receive them.
  remedy: Give the store more disk space or a longer fileReservedTime, and find out why dispatching is slow.
  confirm: '"Dispatch task fall behind" in broker.log has large values.'
  follows: [disk-cleanup]

- id: unclean-shutdown
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - text: 'last shutdown '
      class: [DefaultMessageStore]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'last shutdown abnormally'
  cause: >-
    The broker had not shut down cleanly before this start: it was killed, it crashed, or the host went down. It recovers its store
    automatically.
  remedy: Stop brokers with SIGTERM, and give them time. If it was not stopped on purpose, look for the OOM killer or an hs_err file.
  confirm: Check `dmesg` and the end of broker.log before this start.

- id: recovery-found-end
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - text: 'found a illegal magic code 0x'
      class: [CommitLog]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'code 0x0\b'
    - { text: '[TruncateCQ]', class: [DLedgerCommitLog], releases: '>=4.9.3 <=5.5.1' }
  cause: Recovery found the end of the commit log, and trimmed the queues to it. Ordinary restarts log this.
  remedy: No action is needed.
  confirm: The broker then logs "boot success".

- id: empty-commit-log
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'The commitlog files are deleted, and delete the consume queue files', class: [CommitLog], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker started without a commit log, and deleted any queues that it had. That is normal for a new store only.
  remedy: If this broker should have messages, stop it and correct storePathCommitLog or the mounted volume.
  confirm: The commitlog folder that the broker uses is empty.
  rules: [D66/log-missing, D66/log-left, D66/log-elsewhere, D50/queues-deleted]

- id: store-folder-not-there
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'Error when measuring disk space usage, file doesn''t exist', class: [UtilAll], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    The broker checks the disk usage of a store folder that does not exist. Some releases create it only with the first message. In DLedger
    mode, 4.7.1 and 4.8.0 keep checking commitlog although the messages are in dledger-<id>/data.
  remedy: Create the folder that the line names. If messages do not arrive, check the store paths and their permissions.
  confirm: The line stops when the folder exists.

- id: default-services
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'No resource file with name', class: [ServiceProvider], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Load default HA Service', class: [DefaultMessageStore], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Load AutoSwitch HA Service', class: [DefaultMessageStore], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Load default transaction message hook service', class: [BrokerController], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Load default discard message hook service', class: [BrokerController], releases: '>=4.9.3 <=5.5.1' }
  cause: No plug-in is installed, so the broker uses its built-in service. Every start logs this.
  remedy: No action is needed. If the broker fails, the reason is in another line.
  confirm: Healthy brokers log the same.

- id: dispatch-behind
  impact: degraded
  ambiguous: true
  fragments:
    - text: 'fall behind commit log'
      class: [BrokerController]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'commit log (?<bytes>[1-9]\d{7,}) ?bytes'
    - text: 'dispatch behind commit log'
      class: [BrokerController]
      releases: '>=4.9.3 <=4.9.7'
      pattern: 'commit log (?<bytes>[1-9]\d{7,}) ?bytes'
  cause: >-
    {bytes|Very many} bytes of the commit log are not in the consume queues yet, so consumers do not see those messages. The disk is slow,
    dispatching has failed, or in controller mode the slaves have not acknowledged them.
  remedy: If the number does not shrink, read store.log for errors of ReputMessageService, and check the SyncStateSet.
  confirm: '`mqadmin brokerStatus` shows dispatchBehindBytes.'
  follows: [record-damaged, queue-out-of-step, disk-marked-full, slow-store]
  see: [store.log]

- id: read-outside-file
  impact: degraded
  transient: seen
  vague: true
  fragments:
    - { text: 'selectMappedBuffer request pos invalid', class: [DefaultMmapFile], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'findMappedFileByOffset Exception', class: [MappedFileQueue], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    The broker was asked to read beyond the written part of a store file. The log was truncated or lost its end, while a queue, an index or
    a slave still refers to the old offset.
  remedy: No action is needed if it stops after a failover or restart. Otherwise compare the replicas.
  procedures:
    rebuild-queues: If a queue refers to offsets beyond the log
    resync-replica: If another replica has more data
  confirm: The position in the line is beyond the end of the log in `mqadmin brokerStatus`.
  follows: [record-damaged, queue-out-of-step, slave-ahead-of-master]

- id: delay-offset-invalid
  impact: degraded
  ambiguous: true
  fragments:
    - { text: 'schedule CQ offset invalid', class: [ScheduleMessageService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'correct delay offset [', class: [ScheduleMessageService], releases: '>=4.9.3 <=5.5.1' }
  cause: >-
    The progress of delayed messages in config/delayOffset.json does not match their queue, because messages expired or the file comes from
    another store. Delayed messages can be skipped or repeated.
  remedy: Keep messages for longer than the longest delay. A delayOffset.json is valid only for the store that it was written in.
  confirm: Compare delayOffset.json with `mqadmin topicStatus -t SCHEDULE_TOPIC_XXXX`.
  rules: [D81/level]

- id: delayed-delivery-failed
  impact: degraded
  transient: expected
  vague: true
  fragments:
    - { text: 'ScheduleMessageService, messageTimeup execute error', class: [ScheduleMessageService], releases: '>=4.9.3 <=4.9.7' }
    - { text: 'ScheduleMessageService, messageTimeUp execute error', class: [ScheduleMessageService], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'ScheduleMessageService put message failed', class: [ScheduleMessageService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'ScheduleMessageService onException', class: [ScheduleMessageService], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker could not store a delayed message that was due. It retries, and later messages of that level wait.
  remedy: Fix the problem that prevents the broker from storing messages. The status or exception in the line identifies it.
  confirm: delayOffset.json does not advance.
  follows: [disk-marked-full, store-not-writable, too-few-in-sync, slave-ack-timeout, slave-not-available, write-to-slave]

- id: index-not-built
  impact: degraded
  fragments:
    - { text: 'build index error, stop building index', class: [IndexService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Mark index file cannot build flag', class: [IndexService], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker could not create an index file. Queries by key miss new messages, and the broker refuses writes until it is restarted.
  remedy: Check the space and permissions of the index folder, then restart the broker.
  confirm: Run `df -h` and `ls -ld` for the index folder.
  follows: [disk-has-no-space, permission-denied, map-failed]

- id: file-not-deleted
  impact: degraded
  fragments:
    - { text: 'destroy mapped file[REF:', class: [DefaultMmapFile], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'the mappedFile re delete failed', class: [MappedFileQueue], releases: '>=4.9.3 <=5.5.1' }
  cause: An expired store file is still in use, usually by a slow read, so its deletion is postponed.
  remedy: No action is needed unless the disk fills up. In that case, look for a consumer or slave that hangs, or restart the broker.
  confirm: The file is gone some minutes later.
  follows: [dledger-file-not-unmapped, file-not-unmapped]

- id: file-not-unmapped
  impact: outage
  fragments:
    - { text: 'destroy mapped file[REF:', class: [DefaultMmapFile], releases: '>=4.9.3 <=5.5.1', pattern: 'REF:(0|-\d+)\]' }
  cause: Nothing reads an expired store file, but the broker cannot unmap it. Such files stay until the disk is full.
  remedy: >-
    Use Java 8, or open the package that the first exception names. On Java 17, DLedger in 5.5.1 needs
    --add-exports=java.base/sun.nio.ch=ALL-UNNAMED in JAVA_OPT_EXT.
  confirm: '`java -version` shows 9 or later, and the file stays.'

- id: dispatcher-ended
  impact: outage
  fragments:
    - { text: 'in thread "ReputMessageService"', origin: java }
  issue: error-ends-dispatching
  confirm: '`jstack <pid>` shows no ReputMessageService, and dispatchBehindBytes in `mqadmin brokerStatus` grows.'

- id: table-not-saved
  impact: data
  fragments:
    - text: 'persist file '
      class: [ConfigManager, RocksDBConfigToJsonCommand]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'persist file \S+ exception'
    - { text: 'persist string2File error', class: [Configuration], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'failed to persist config file of', class: [BrokerController], releases: '>=5.1.4 <=5.5.1' }
  cause: The server could not write a table or its configuration file, so changes to topics, offsets or settings are lost at its next start.
  remedy: Make the file and its folder writable for the server. A file that is mounted individually into a container cannot be replaced.
  confirm: The exception below the line names the file.
  follows: [permission-denied, disk-has-no-space]

- id: shutting-down
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - { text: 'message store has shutdown', class: [DefaultMessageStore], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'possibly by shutdown', class: [AllocateMappedFileService], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'this may caused by shutdown', class: [FlushDiskWatcher], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker was shutting down, and refused or interrupted work in progress.
  remedy: No action is needed if it was stopped on purpose. Otherwise look for the first error before these lines.
  confirm: broker.log has "Shutdown hook was invoked" if a signal stopped it.
  follows: [store-not-loaded]

- id: timer-stuck
  impact: outage
  fragments:
    - text: 'TimerMessageStore.convertMessage'
      class: [TimerMessageStore]
      releases: '>=5.0.0 <=5.5.1'
      pattern: 'NumberFormatException'
  issue: timer-stuck-after-truncation
  confirm: The exception repeats, this broker was replaced as master earlier, and its due timer messages are not delivered.

- id: transaction-check-cannot-write
  impact: degraded
  fragments:
    - { text: 'PutBackToHalfQueueReturnResult write failed', class: [TransactionalMessageServiceImpl], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker cannot check an open transaction, because its store refuses to write the half message again.
  candidates:
    - id: demoted
      cause: >-
        It was replaced as master during a check, which delays its change to slave by up to a minute (known issue
        transaction-check-blocks-demotion).
      check: The lines begin at "Begin to change to slave" in broker.log, and end within a minute.
      remedy: Wait until the broker is back in the SyncStateSet before you stop the new master.
    - id: not-writable
      cause: The store refuses other writes too, as with a full disk or too few in-sync replicas.
      check: Read store.log at the same time.
      remedy: Fix the error in store.log. The broker then checks the transaction again.

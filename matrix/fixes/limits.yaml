# What each patch leaves open or costs, in Markdown. docs/patches.md shows it, and each "caution" under "Known limits".
# "otherModes" is for a patch that also acts outside controller mode, and says how its cause arises there.
01-shrink-after-commit:
  caution: >-
    If a slave is lost while the controllers have no leader, or have lost their data, **sends time out.** Turning off `allAckInSyncStateSet`
    lets them succeed again.
  limits: >-
    Sends also resume when a leader or the slave returns or, after lost data, when the group is rebuilt. Its retries probably make
    `old-connection-replaces-master` likelier.
02-recover-confirmed:
  limits: It does not wait for the threads of `enableBuildConsumeQueueConcurrently`.
03-durable-truncation:
  caution: >-
    After any start, the first write **erases everything after the first damaged message** in the log. If you want to salvage that data,
    copy the store before you start the broker.
  limits: >-
    It does not repair queues whose old entries have returned. A deleted queue file can return after a power loss. Two brokers that start on
    one store at the same moment both recover it.
  otherModes: "Only for queues and the store's lock: recovery truncates queues in every mode."
04-master-term:
  limits: A send that hangs on a stalled disk delays the change to slave.
05-follow-elected-master:
  limits: A slave still accepts connections from unpatched slaves.
06-report-own-log:
  limits: A replica that loses its log can be elected before it leaves the SyncStateSet.
07-reset-confirm-offset:
  otherModes: Only with `duplicationEnable`, which also dispatches from the confirm offset.
08-replicated-progress:
  caution: >-
    While a member of the SyncStateSet lags by over 2.5 s, the master gives slaves and admin tools only the offsets of pull consumers, and not
    the progress of POP or timers. A failover then repeats
    more deliveries, and a new POP group **can skip its backlog.**
09-skip-truncated-timers:
  limits: >-
    A timer message with the offset and size of a truncated one can be delivered twice if it arrives overdue, or if the old entry rolls
    (worse than unpatched). A restart before the next timer message takes the old entry's queue offset.
  otherModes: A power loss or DLedger also shortens the log under the timer.
10-check-second-append:
  limits: Each refused message still uses up log files.
  otherModes: Fixed roles append in the same way.
11-stop-transaction-check:
  otherModes: A DLedger leader also becomes a slave.
12-drop-empty-queue-file:
  limits: It does not repair batch queues, shifted entries, or a file that has lost only some pages.
  otherModes: A power loss leaves such a file in every mode.
13-keep-refused-checkpoint:
  limits: >-
    While the store refuses writes, a clean stop can take 90 s.
    A refused checkpoint delays its revive queue, for up to two hours with a low `timerMaxDelaySec`, and can cause duplicates (worse than
    unpatched). Failed or asynchronous reads, or a restart or failover after a partly stored batch, can still lose a redelivery.
  otherModes: A full disk refuses a checkpoint in every mode.
14-record-empty-epochs:
  caution: >-
    **Run patched and unpatched brokers in one group only briefly.** Meanwhile, let one new message reach the slaves before each switch or restart
    of the master. This applies to a rollback too. Otherwise a replica can erase an epoch's messages from its log.
  limits: >-
    An unpatched slave refuses the epoch after an empty one. Patch it before the next election, or a replica erases that epoch and copies it
    again, outside the SyncStateSet. If its start has expired, that replica must be emptied. Both are worse than unpatched.
15-new-epoch-after-restart:
  limits: >-
    It acts only with `allAckInSyncStateSet=true` and `enableElectUncleanMaster=false`. With other settings, the bug remains. Each restart of a
    master causes an election, which can wait for `controllerHeartBeatTimeoutMills`. A broker that asks a deposed leader of the controllers can
    still resume its epoch.
16-drop-cut-message:
  limits: It misses a cut message that old bytes follow, and drops a complete last message whose raw properties end in a zero byte.
  otherModes: A slave with a fixed role also copies parts of messages.
17-replicate-sent-back:
  caution: >-
    If a slave stops responding, a consumer's request for a retry waits until that slave leaves the SyncStateSet. Meanwhile, **the consumer can pause**
    once it is 2,000 messages past the one to be retried. With fixed roles, retries can still be lost.
  limits: >-
    A stall duplicates retries. As on stock, a retry ignores `minInSyncReplicas`, so a lone master has its only copy. One can still be lost if
    the message was sent with `waitStoreMsgOK=false` or retried on an unpatched broker.
18-never-elect-learner:
  limits: An unpatched controller can still choose a learner in an unclean election.
19-truncate-unconfirmed-half:
  limits: Each promotion and reconnection parses all undispatched messages.
21-durable-epoch-file:
  limits: A new epoch waits for three flushes. A failed write is still only logged.
22-register-before-role:
  limits: An ignored notice delays the role until the broker registers or polls.
23-confirm-with-joining-slave:
  limits: Consumers wait for a proposed slave as producers do.
24-await-rocksdb-queues:
  limits: While writes to RocksDB fail, promotions and truncations wait.
  otherModes: Recovery reads the ends of the queues in every mode.
25-truncate-rocksdb-queues:
  limits: RocksDB queues are not simulated.
  otherModes: Recovery truncates queues in every mode.
26-reuse-full-file:
  otherModes: It runs, but has an effect only after a truncation in controller mode.
27-exact-flush-position:
  limits: A truncation waits for the flush in progress. Batch queues are not covered.
  otherModes: "In part: every mode truncates queues in recovery, and must flush on a nearly full disk."
28-checkpoint-after-flush:
  limits: It covers neither batch nor RocksDB queues. A failed flush of a queue does not hold the checkpoint back.
  otherModes: "Only for queues: every mode recovers them from this checkpoint."
29-recover-from-checkpoint:
  caution: >-
    Crash recovery ignores `commitLogRecoverMaxNum`. Without the store's `checkpoint` file, it **reads the whole store,** and ends the log at the first
    damaged message, however old.
  limits: With RocksDB queues, the limit of ten log files stays.
30-flush-before-report:
  caution: With `SYNC_FLUSH`, sends wait for the slaves' disks too, at an unmeasured cost.
  limits: A slave that joins a busy master can be electable one flush too early. Fixed roles are not covered.
31-flush-before-promotion:
  limits: A promotion waits for the disk. A power loss before that flush ends is left to patch 39.
32-dispatch-after-flush:
  limits: With `ASYNC_FLUSH`, consumers can still get messages that a power loss removes.
33-decide-on-committed-state:
  limits: Reads can still be outdated.
34-flush-controller-log:
  limits: >-
    Decisions wait for the disks of the leader and a majority. DLedger still does not flush its term and vote. The test sees the leader's
    early write, but no flush.
35-align-confirm-offset:
  limits: A truncation can still wait 5 s for the dispatch of half a message.
36-withdraw-proposal:
  caution: >-
    With jRaft or unpatched controllers, a slave that dies while it joins the SyncStateSet **can still stop writes** until it returns.
  limits: Such controllers refuse the master's request, which is repeated and logged every second. The request uses the broker id -1 as a signal.
37-repeat-first-election:
  limits: If the heartbeat is over 400 ms late, the broker still waits 5 s.
38-apply-entries-once:
  limits: It does not repair brokers that have already accepted too high an epoch.
39-restore-log-end:
  caution: >-
    With `ASYNC_FLUSH`, a crashed broker **starts up to 10 s later** while another replica is down, even if only its process was killed. **A power loss still
    loses messages** if the replica that has them does not answer in that time, as when both hosts reboot. A model of the protocol
    shows one more loss: when a slave loses power just as it joins the SyncStateSet.
  limits: >-
    Only a member of the SyncStateSet restores its log. It does not wait for a replica that is down and outside the set, and cannot reach one
    whose address has changed. Copying takes one request per message, and ends after 60 s. Without a master, each start waits up
    to 2 s per silent member, and 15 s for one with a longer log. With authentication, copying needs `innerClientAuthenticationCredentials`.
40-rewind-progress:
  caution: >-
    When you roll the patches back, delete the store's `config/safeProgress`. Otherwise, if you install them again within an hour, messages can be
    delivered twice.
  limits: >-
    A crash repeats the deliveries since the last replicated save: about a second, or a whole stall. Without `allAckInSyncStateSet`, a
    master that is isolated for over 5 minutes can still skip messages. A slave trusts what it copies, also from an unpatched master or one
    that then loses power. A master with timers, delays, transactions or POP flushes its log every second, compares all POP offsets,
    and saves those that have changed.
41-forget-ended-transactions:
  limits: A dropped mark makes the next master check the transaction again, which can deliver it twice.
42-forget-pending-pops:
  limits: >-
    The affected messages are popped twice. A request that is still reading its messages when the checkpoints are cleared is not covered.
    A new master still clears its checkpoints once, up to 5 s after its election, so messages that it has just given out are popped again.
  otherModes: A DLedger follower also clears its checkpoints.
44-clear-dangling-slots:
  limits: Each start scans the timer wheel once more.
  otherModes: A power loss leaves such slots in every mode.
45-check-when-committable:
  limits: Checks without a connected producer still count. It waits for replicas only in controller mode.
  otherModes: Only with `transientStorePoolEnable`, which also delays reads with fixed roles.
46-flush-whole-timer-log:
  limits: Entries that a killed broker left unflushed still count as flushed after its restart.
  otherModes: The timer is flushed in the same way in every mode.
47-miss-expired-start:
  limits: DLedger mode is not covered.
  otherModes: Fixed roles read the log in the same way.
48-await-undispatched-offset:
  limits: A former master that has not heard of its successor still corrects offsets. After a failover with a loss, consumers can skip slightly more (worse than unpatched). Batch queues are not covered.
49-flush-queues-before-expiry:
  limits: That cleanup waits for the flush. It can still delete undispatched or newer messages. Batch queues are not covered.
50-begin-epoch-under-lock:
  limits: A patched slave still fails on such a frame from an unpatched master.

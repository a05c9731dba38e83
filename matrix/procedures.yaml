# The only advice that changes a store's or a controller's files. Signatures, known issues and the doctor's rules refer to it by name.
# tools/model/procedures/procedure.ts documents the keys. procedures.apache.test.ts runs each procedure on everything in `testedOn`.

rebuild-queues:
  title: Rebuild the consume queues from the commit log
  stops: [master, slave]
  testedOn:
    fixed-roles: [4.9.7, 5.3.3, 5.5.1]
  before:
    - text: Check that the broker keeps its queues in files (storeType is not set, or is default), and does not use tiered storage.
    - text: Note the offsets that `mqadmin topicStatus` shows for your topics. Stop the broker, and wait until it has exited.
  commands:
    - run: ls -d "$STORE/lock" "$STORE/commitlog"
    # After an unclean stop, recovery starts at the file that the checkpoint covers, and skips all older messages.
    - run: rm -f "$STORE/checkpoint"
    # The folder stays, because it can be a mount point or a symbolic link to another disk.
    - run: mkdir -p "$STORE/consumequeue"
    - run: find "$STORE/consumequeue/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -r {} +
    - run: touch "$STORE/abort"
  settings:
    # The default of 10 limits recovery to the newest files.
    - { set: { commitLogRecoverMaxNum: 1000000 }, releases: '>=5.4.0' }
  after:
    - text: Start the broker. It reads its whole commit log first, and discards everything after a damaged record.
    - text: >-
        Before clients return, compare the offsets again. If messages are missing, stop the broker and go back to the backup. A queue whose
        messages have all expired restarts at offset 0, so reset the offsets of its consumer groups.

resync-replica:
  title: Replace a replica's messages with those of its master
  stops: [slave]
  testedOn:
    fixed-roles: [4.9.7, 5.3.3, 5.5.1]
    controller: [5.3.3, 5.5.1]
    dledger: [4.9.7, 5.3.3, 5.5.1]
  variables:
    # An empty slave cannot be relied on to replicate everything. With a fixed role, it starts at the master's newest file. In controller
    # mode, it receives nothing while the master has files from before the first epoch and has deleted others.
    COPY: { text: "the folder with the copy of the master's files", modes: [fixed-roles, controller] }
  before:
    - text: Check that another broker is master and has every message that you need. Messages that only this replica has remain only in the backup.
    - { text: Check that a majority of the group runs without this member., modes: [dledger] }
    - text: >-
        Check that no storePath setting of this replica points outside its store. The folders commitlog, consumequeue, index, config and
        dledger-* can be symbolic links or mount points, if they hold nothing else. The commands stop at any other link. Stop the replica,
        and wait until it has exited.
    - { text: 'Wait until `mqadmin getSyncStateSet` no longer lists it as in sync, or it could be elected without messages.', modes: [controller] }
    - modes: [fixed-roles]
      text: >-
        Copy the master's whole commitlog folder into a new folder on this host, outside the store. The master can keep running. If files
        expire while they are copied, copy again.
    - modes: [controller]
      text: >-
        Copy the master's epochFileCheckpoint, and then its whole commitlog folder, into a new folder on this host, outside the store. The
        master can keep running. If files expire while they are copied, or the master changes, copy again.
  commands:
    - { run: 'ls -d "$STORE/lock" "$STORE/commitlog" "${COPY:?}/commitlog"', modes: [fixed-roles, controller] }
    - { run: ls -d "$STORE/lock" "$STORE"/dledger-*/data, modes: [dledger] }
    - modes: [fixed-roles, controller]
      run: |-
        ! find -L "$STORE/" -name lost+found -prune -o -samefile "$COPY/commitlog" -print | sed 's/^/the copy is in the store: /' | grep .
    - run: KEPT='commitlog|consumequeue|index|dledger-[^/]*'
    - run: |-
        ! (cd "$STORE" && find . -maxdepth 2 -type l) | grep -Ev "^./($KEPT|config.*|brokerIdentity)$" | sed 's/^/cannot keep the link /' | grep .
    - { run: grep -q . "$COPY/epochFileCheckpoint", modes: [controller] }
    # A file's name is its offset in the log. A broker starts on a log with a gap, and never replicates the missing part.
    - modes: [fixed-roles, controller]
      run: |-
        ls -lnL "$COPY/commitlog" | awk 'NR > 2 && $NF != end { print "gap before " $NF; exit 1 } { end = $NF + $5 } END { if (NR < 2) exit 1 }'
    - run: |-
        (cd "$STORE" && for NAME in *; do
        if echo "$NAME" | grep -Eqx "$KEPT"; then find "./$NAME/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -r {} +
        else case $NAME in config | brokerIdentity | lost+found) ;; *) rm -r "./$NAME" ;; esac
        fi || exit
        done)
    # These files describe the timer log, which the previous command deletes.
    - run: rm -f "$STORE"/config/timercheck "$STORE"/config/timermetrics*
    - { run: cp "$COPY/epochFileCheckpoint" "$STORE/", modes: [controller] }
    # With an abort file and no checkpoint, the broker builds its queues from the whole log.
    - { run: cp -RLp "$COPY/commitlog/." "$STORE/commitlog/" && touch "$STORE/abort", modes: [fixed-roles, controller] }
  settings:
    - { set: { commitLogRecoverMaxNum: 1000000 }, modes: [fixed-roles, controller], releases: '>=5.4.0' }
  after:
    - text: Start the replica.
    - { text: 'If the group is idle, send a message: only then does the leader notice that the member is empty.', modes: [dledger] }
    - text: Keep the master running until `mqadmin brokerStatus` shows the same commitLogMaxOffset for both.
    - modes: [controller]
      text: >-
        The replica joins the SyncStateSet before it has built its queues, and as master it would refuse writes until it has. Keep the
        master running until the replica's dispatchBehindBytes is 0 in two runs of that command, 10 s apart.
    - modes: [controller]
      text: >-
        Before the replica can become master, send one message to every queue whose messages have all expired. It would otherwise start
        that queue at offset 0, and the other replicas would drop the new messages.
    - modes: [fixed-roles, controller]
      text: >-
        If the replica's commitLogMaxOffset stays below the master's commitLogMinOffset, the whole copy has expired on the master, and
        waiting does not help. Repeat the procedure with a new copy.

restore-file:
  title: Replace a table in config, the epoch file or brokerIdentity with an intact copy
  stops: [master, slave]
  testedOn:
    fixed-roles: [4.9.7, 5.3.3, 5.5.1]
    controller: [5.3.3, 5.5.1]
    dledger: [4.9.7, 5.3.3, 5.5.1]
  variables:
    FILE: { text: 'the file to replace, relative to the store, such as config/topics.json' }
    COPY: { text: the intact copy }
  before:
    - text: Find the copy. A table can come from another replica of the group or from a backup; changes since that copy are lost.
    - { text: "The epoch file can come only from its own .bak file, and brokerIdentity only from another store of this same broker.", modes: [controller] }
    - text: Stop the broker, and wait until it has exited.
  commands:
    - run: ls -d "$STORE/lock"
    - run: grep -q . "${COPY:?}"
    - run: cp "$COPY" "$STORE/${FILE:?}"
  after:
    - text: Start the broker.

remove-empty-log-file:
  title: Remove a commit log file of length 0
  stops: [master, slave]
  testedOn:
    fixed-roles: [4.9.7]
  before:
    - text: Check with `ls -l` that only the last file in the commitlog folder has length 0, and that the broker has exited.
  commands:
    - run: LAST=$(ls "$STORE/commitlog" | tail -n 1)
    - run: test ! -s "$STORE/commitlog/$LAST"
    - run: rm "$STORE/commitlog/$LAST"
  after:
    - text: Start the broker.

move-store:
  title: Move a broker's store to another folder
  stops: [master, slave]
  testedOn:
    fixed-roles: [4.9.7, 5.3.3, 5.5.1]
    controller: [5.3.3, 5.5.1]
    dledger: [4.9.7, 5.3.3, 5.5.1]
  keepsOriginal: true
  before:
    - text: Check that the commit log and, in controller mode, epochFileCheckpoint and brokerIdentity are inside the store. Stop the broker, and wait until it has exited.
    - text: If the store has symbolic links to other disks, the new folder gets their contents instead. Check that it has room for them.
  commands:
    - { run: ls -d "$NEW/commitlog", modes: [fixed-roles, controller] }
    - { run: ls -d "$NEW"/dledger-*/data, modes: [dledger] }
  settings:
    - set: { storePathRootDir: $NEW, storePathCommitLog: $NEW/commitlog }
  after:
    - text: Correct any other setting that names the old folder, and start the broker. Never start a broker on the old folder again.

move-controller-data:
  title: Move a controller's data to another folder
  stops: [controller]
  testedOn:
    controller: [5.3.3, 5.5.1]
  keepsOriginal: true
  before:
    - text: Check that controllerType is not set, or is DLedger. Stop this controller only, and wait until it has exited.
  settings:
    - set: { controllerStorePath: $NEW }
  after:
    - text: Start the controller. Never start a controller on the old folder again.

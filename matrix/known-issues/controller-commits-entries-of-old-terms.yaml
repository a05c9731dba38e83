title: After several leader changes in quick succession, DLedger controllers can overwrite an election that they had committed.
harm: lost
role: controller
hits:
  modes: [controller]
  settings:
    controllerType: DLedger
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - io.openmessaging.storage.dledger.DLedgerEntryPusher#doWork
avoid: null
ownServer: >-
  Commits entries of earlier terms only with one of the leader's own term (reference-impl/raft/leader.ts).
cause: >-
  The leader commits the index that a majority has, regardless of that entry's term. Raft allows this only for entries of its own term.
references: [https://github.com/openmessaging/dledger]
note: Found in the source; no scenario reproduces it on a release. DLedger 0.3.1 and 0.3.2 were checked.

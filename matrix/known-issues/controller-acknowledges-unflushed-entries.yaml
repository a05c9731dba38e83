title: When a majority of DLedger controllers loses power, they can forget the latest election or SyncStateSet change.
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
  - io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore#appendAsFollower
avoid:
  text: Put the controllers on separate power supplies.
ownServer: >-
  Flushes entries before it acknowledges them (reference-impl/dledger/dledger-store.ts).
cause: >-
  A member acknowledges an entry before it is flushed.
references: [https://github.com/openmessaging/dledger]
note: Found in the source; no scenario reproduces it on a release. DLedger 0.3.1 and 0.3.2 were checked.
shows:
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: ['The power loss reverts (controller|namesrv)\S+/(data|index)/']
    checksBack: 1
    loses: { traits: [tail] }

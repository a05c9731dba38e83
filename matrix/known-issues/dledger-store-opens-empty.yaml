title: A broker that is switched from DLedger to another mode in place starts without any of its messages.
harm: lost
role: broker
hits:
  modes: [dledger]
  during: mode-change
affected: '>=4.5.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#recoverNormally and recoverAbnormally (from 4.5.0, the first release with DLedger, to 5.5.1 an empty folder counts as deleted files)
avoid:
  text: Drain the DLedger group first, or move its messages with a plan of the rehearse command. Never start a broker on that store with DLedger turned off.
ownServer: >-
  Refuses to start (reference-impl/store/open.ts).
cause: >-
  DLedger keeps its log in a separate folder and in its own format. A broker without DLedger looks in storePathCommitLog, finds nothing,
  removes the consume queues and begins at offset 0.
analysis:
  history:
    - An operator turns DLedger off and keeps the store, although the documentation says that its data cannot be used.
    - The broker finds no commit log, warns that its files are deleted, and deletes the consume queues.
    - It comes online without any of its messages.
  fixLimits: >-
    By the source, it also refuses a new broker that shares its folder with a controller.
references: [https://github.com/apache/rocketmq/issues/5469]
proof:
  scenario: dledger-in-place-forced
shows:
  # A new store logs the second line too, but has no queue to load.
  - scenarios: [dledger-in-place-forced]
    # Older recordings end with the second step.
    steps: [every upgraded replica refuses to start, every step of the plan succeeds]
    log: 'load consume queue \S+ OK[^]*The commitlog files are deleted'
    failure:
      - { kind: timeout }
      - { kind: assertion }
note: The DLedger log files stay on disk, so you can roll back as long as they are not deleted.

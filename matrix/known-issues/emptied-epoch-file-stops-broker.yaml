title: After a crash, a broker can refuse to start because its epoch file is empty.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.1.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.common.MixAll#string2File (5.0.0 wrote another file and renamed it; 5.1.0 to 5.5.1 overwrite the file itself)
  - org.apache.rocketmq.common.utils.CheckpointFile#read (uses the .bak file only after an IOException, from 5.0.0 to 5.5.1)
avoid:
  text: Check that epochFileCheckpoint.bak is intact (beside storePathEpochFile, by default in the store).
  procedures:
    restore-file: If it is
  fromSource: true
ownServer: >-
  Replaces the epoch file with a new one, instead of overwriting it (reference-impl/ha/epoch-file.ts).
cause: >-
  The file is truncated before it is rewritten. If the broker finds it empty at startup, it exits with a NumberFormatException and does
  not fall back to the .bak file.
references: [https://github.com/apache/rocketmq/issues/10666]
shows:
  - log: 'NumberFormatException[^]{0,400}CheckpointFile\.read[^]{0,400}EpochFileCache'
    failure:
      - { kind: process-exit, fields: { process: 'broker-.*' } }
  - in: search
    failure: [{ check: [recovery], id: [exit] }]
    logs: ['NumberFormatException[^]{0,900}CheckpointFile\.read']
    ofDamaged: true

title: On Java 9 and later, a DLedger broker never deletes old messages, and stops accepting new ones when its disk is full.
harm: stopped
role: broker
hits:
  modes: [dledger]
affected: '>=4.5.0 <=5.3.4'
seen: []
fixed: 5.4.0
source:
  - io.openmessaging.storage.dledger.store.file.DefaultMmapFile#clean (DLedger 0.3.1.2 in 5.3.4; another method for Java 9 and newer in 0.3.2, which 5.4.0 has)
avoid:
  text: Run brokers in DLedger mode on Java 8.
cause: A file is deleted only after it is unmapped. DLedger unmaps files through a class that is inaccessible since Java 9, so every attempt fails and the file remains.
references: [https://github.com/apache/rocketmq/issues/8903, https://github.com/apache/rocketmq/pull/9851]
note: Found in the source of DLedger 0.1, 0.3.1.2 and 0.3.2; not observed. The configuration does not show the Java version, so the issue is also reported for brokers on Java 8.

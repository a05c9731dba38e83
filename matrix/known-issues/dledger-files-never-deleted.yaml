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
  text: Use Java 8, or put --add-opens=java.base/java.nio=ALL-UNNAMED and --add-opens=java.base/jdk.internal.ref=ALL-UNNAMED into JAVA_OPT_EXT. With the fix, Java 17 still needs --add-exports=java.base/sun.nio.ch=ALL-UNNAMED.
cause: A file is deleted only after it is unmapped. DLedger unmaps files through a class that is inaccessible since Java 9, so every attempt fails and the file remains.
references: [https://github.com/apache/rocketmq/issues/8903, https://github.com/apache/rocketmq/pull/9851]
note: Found in the source of DLedger 0.1, 0.3.1.2 and 0.3.2. The options were tried on Java 17 with the libraries of 5.3.3 and 5.5.1, without a broker. The start script of 5.3.3 passes none of them; later scripts were not checked. The configuration does not show the Java version, so the issue is also reported for brokers on Java 8.

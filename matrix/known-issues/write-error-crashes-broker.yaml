title: A disk that turns read-only can crash the broker process.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.0.0 <=5.3.3'
seen: []
fixed: 5.3.4
source:
  - org.apache.rocketmq.store.logfile.DefaultMappedFile#appendMessagesInner
avoid: null
cause: The broker writes through memory-mapped files, so a write error arrives as a signal that terminates the JVM.
upstream: 9693
references: [https://github.com/apache/rocketmq/issues/9693]
note: Known from the titles of the report and its fix. From 5.3.4 on, avoiding it requires writeWithoutMmap=true.

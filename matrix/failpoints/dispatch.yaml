text: before it dispatches a message
role: broker
# Switchlab's own server has no dispatcher thread: it dispatches within each write, and exits on an unexpected exception.
reference: false
reachedBy: [master, slave]
java:
  - releases: '>=4.9.0'
    class: org.apache.rocketmq.store.DefaultMessageStore
    method: doDispatch
    throws: java.lang.OutOfMemoryError

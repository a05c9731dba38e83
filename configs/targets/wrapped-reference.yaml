# An example target file, which starts Switchlab's own server as if it were a third party's. docs/targets.md describes every key.
name: wrapped-reference
version: the reference behind command lines
release: new
profile: compressed
commands:
  namesrv: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqnamesrv.ts', -c, '{config}', --release, new, --address-book, '{dials}']
  controller: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqcontroller.ts', -c, '{config}', --release, new, --address-book, '{dials}']
  broker: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqbroker.ts', -c, '{config}', --release, new, --address-book, '{dials}']
environment:
  ROCKETMQ_HOME: '{folder}'
  HOME: '{folder}'
ready: { output: ready, probe: answer }
stop: { signal: SIGTERM, reaches: first }
supports: [namesrv, controller, broker, controller-in-namesrv, elected-roles, fixed-roles]
lacks:
  jraft: its controllers use only DLedger
  rocksdb: its stores are files
  remote-escape: its slaves forward no messages
  CTL-REG-54: it refuses to change brokerRole on a running slave
# Guarantees beyond those of RocketMQ. Remove any that your server does not provide.
capabilities: [synchronous-metadata, no-redelivery, dledger-index-files]

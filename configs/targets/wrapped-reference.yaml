# yaml-language-server: $schema=../../docs/schemas/target.schema.json
# An example target file, which starts the reference server as if it were a third party's. See also docs/targets.md.

# What reports call the server.
name: wrapped-reference
version: the reference behind command lines
# The release that it derives from, if any. This selects plans, statements and known issues.
# rocketmq: 5.3.3
# new or old: its place in a mixed cluster, and the keys that it gets.
release: new
# Its timeouts; tuned by default.
profile: compressed
# The program and arguments of each role. Commands and environment variables can contain:
#   {config}  the configuration file of this process
#   {folder}  its folder, which survives restarts and is a Java server's user.home. {folder}/logs is kept with the results
#   {here}    the folder of the target file
#   {dials}   a JSON file that maps announced addresses to those to connect to
#   {hosts}   a hosts file with the names of controllers and brokers
commands:
  namesrv: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqnamesrv.ts', -c, '{config}', --release, new, --address-book, '{dials}']
  controller: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqcontroller.ts', -c, '{config}', --release, new, --address-book, '{dials}']
  broker: [node, --disable-warning=ExperimentalWarning, '{here}/../../reference-impl/bin/mqbroker.ts', -c, '{config}', --release, new, --address-book, '{dials}']
# Variables that are added to the runner's.
environment:
  ROCKETMQ_HOME: '{folder}'
  HOME: '{folder}'
# These optional keys are not needed here:
#   account           a file with the clients' accessKey and secretKey
#   network           loopback (default) stops a server that listens on another address; open allows it
#   config.rename     keys to rename; config.drop omits keys, and config.set adds some
#   config.templates  for each role, a template with {{key}} placeholders, which replaces the properties file

# output is a regular expression that the server's output matches when it is ready. probe says whether it must also `answer` a
# request (default), or only let a client `connect`.
ready: { output: ready, probe: answer }
# signal is SIGTERM (default), SIGINT, SIGQUIT or SIGHUP. It reaches the `first` process (default), or `all` of its process group.
stop: { signal: SIGTERM, reaches: first }
# By default, everything that has a command.
supports: [namesrv, controller, broker, controller-in-namesrv, elected-roles, fixed-roles]
# The tags of unsupported features, each with the reason.
lacks:
  jraft: its controllers use only DLedger
  rocksdb: its stores are files
  remote-escape: its slaves forward no messages
  CTL-REG-54: it refuses to change brokerRole on a running slave
# Guarantees beyond those of RocketMQ. Remove any that your server does not provide.
capabilities: [synchronous-metadata, metadata-in-log, no-redelivery, dledger-index-files]

# Notes on the configurations of docs/measurements.md, section "Modes compared". They are model-labelled.
# After a change, run: node tools/dev/publish/write-pages.ts
#
# `trial` is what a language model's own test, with another harness and other sizes, found after one fault. It is null if
# that test did not have the configuration. No command repeats that test, and only `releases --json` prints its findings.
fixed:
  name: 5.5.1, fixed roles
  cost: Sends fail while either broker is down, although consumers can still get a message whose send failed.
  risk: >-
    A crash can strip a message of its tag. A master that returns with an empty disk acknowledges messages that its slave never gets.
    No event reads the slave, so the figures do not show that a second copy exists.
  trial: A language model's test lost nothing.
dledger:
  name: 5.5.1, DLedger
  cost: A third broker.
  risk: One crash makes a replica hide messages. Their number grows with its current log file, which was small in these events.
  trial: null
pair:
  name: 5.5.1, controller mode
  cost: One copy while a broker is down.
  risk: Expect a loss whenever a cut-off master still has producers.
  trial: null
three-min-2:
  name: 5.5.1, controller mode, three replicas
  cost: A third broker, and slower failovers.
  risk: >-
    Partitions lose messages. Simulated failovers lose POP retries, which the same group without minInSyncReplicas=2 does not.
    The load makes every POP message fail just before each fault, so the figures do not say how often that happens in production.
  trial: >-
    A language model's test lost 61 messages in a planned switch. It also lost timers, retries, POP retries, new topics and groups. One switch hung.
pair-5.2.0:
  name: 5.2.0, controller mode
  cost: One copy while a broker is down.
  risk: >-
    It lacks all later fixes, including that of CVE-2024-23321. A power loss or a second failover can hide messages.
    No event tears a file or begins a new log file, so the figures leave out some of its known losses.
  trial: A language model's test lost retries, new topics and groups. One switch hung, and a 4 MiB timer blocked others.
pair-patches-1-2-4:
  name: 5.5.1 with patches 1, 2 and 4
  cost: &own-build Your own build. One copy while a broker is down.
  risk: The patches are experimental. A failover can lose retries and timers.
  trial: null
pair-all-patches:
  name: 5.5.1 with all patches
  cost: *own-build
  risk: The patches are experimental, and do not end all losses. They were developed with the simulator, so its results favour them.
  trial: In a language model's test, new topics and groups were missing, so their messages could not be read.

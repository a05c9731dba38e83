# Written by `node tools/dev/publish/rollouts.ts RUN`. The keys are the releases, the walk and the state.
4.9.7 → 5.5.1:
  to-controller-mode:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      namesrv-0:
        observed: works, but cannot fail over
        wayBack: works
      namesrv-0+controller:
        observed: works, but cannot fail over
        wayBack: works
      namesrv-0+controller+broker-a:
        observed: works, but only one group can fail over
        wayBack: works
      namesrv-0+controller+broker-a+namesrv-1:
        observed: works, but only one group can fail over
        wayBack: works
      namesrv-0+controller+broker-a+namesrv-1+broker-b:
        observed: safe
        wayBack: works
  synchronous-pair:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      broker-a-1:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-1+broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
  asynchronous-pair:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      broker-a-1:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-1+broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
  master-switched-first:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: works, but does not replicate
        wayBack: works
  slave-switched-first:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: loses data
        wayBack: loses data
  no-controller:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: offline
        wayBack: works
  dledger:
    verdict: pass
    seed: 1
    states:
      start:
        observed: safe
      broker-a-0:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
      broker-a-0+broker-a-1:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
      broker-a-0+broker-a-1+broker-a-2:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
5.3.3 → 5.5.1:
  to-controller-mode:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      namesrv-0:
        observed: works, but cannot fail over
        wayBack: works
      namesrv-0+controller:
        observed: works, but cannot fail over
        wayBack: works
      namesrv-0+controller+broker-a:
        observed: works, but only one group can fail over
        wayBack: works
      namesrv-0+controller+broker-a+namesrv-1:
        observed: works, but only one group can fail over
        wayBack: works
      namesrv-0+controller+broker-a+namesrv-1+broker-b:
        observed: safe
        wayBack: works
  synchronous-pair:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      broker-a-1:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-1+broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
  asynchronous-pair:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      broker-a-1:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
      broker-a-1+broker-a-0:
        observed: works, but cannot fail over
        wayBack: works
  master-switched-first:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: works, but does not replicate
        wayBack: works
  slave-switched-first:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: loses data
        wayBack: loses data
  no-controller:
    verdict: pass
    seed: 1
    states:
      start:
        observed: works, but cannot fail over
      mode:
        observed: offline
        wayBack: works
  dledger:
    verdict: pass
    seed: 1
    states:
      start:
        observed: fails over, but a crash can lose data
        avoided: dledger-crash-hides-messages
      broker-a-0:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
      broker-a-0+broker-a-1:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
      broker-a-0+broker-a-1+broker-a-2:
        observed: fails over, but a crash can lose data
        wayBack: works
        avoided: dledger-crash-hides-messages
  within-controller-mode:
    verdict: deviates
    seed: 1
    knownIssues:
      - keys-forgotten-after-kill
    states:
      start:
        observed: safe
      namesrv-0:
        observed: safe
        wayBack: works
      broker-a-1:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1:
        observed: safe
        wayBack: works
      namesrv-0+broker-a-1:
        observed: safe
        wayBack: works
      broker-a-1+broker-a-0:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1+namesrv-2:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1+broker-a-1:
        observed: safe
        wayBack: works
      namesrv-0+broker-a-1+broker-a-0:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1+namesrv-2+broker-a-1:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1+broker-a-1+broker-a-0:
        observed: safe
        wayBack: works
      namesrv-0+namesrv-1+namesrv-2+broker-a-1+broker-a-0:
        observed: safe
        wayBack: works

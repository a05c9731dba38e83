title: A learner can become master if it registers first or the election is unclean, and the messages that it has not replicated yet are lost.
harm: lost
breaks: [CTL-BRK-16]
role: controller
hits:
  modes: [controller]
  settings:
    enableElectUncleanMaster: true
  beside: learner
affected: '>=5.0.0 <=5.5.1'
seen: [5.3.3, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#electMaster (no class of the controller mentions learners, from 5.0.0 to 5.5.1)
  - org.apache.rocketmq.controller.elect.impl.DefaultElectPolicy#tryElect (picks among all replicas that are alive)
  - org.apache.rocketmq.store.config.MessageStoreConfig#asyncLearner (added in 5.0.0)
avoid:
  text: Keep enableElectUncleanMaster=false on every controller. Start a learner only when its group has a master.
  settings: { enableElectUncleanMaster: false }
  fromSource: true
ownServer: >-
  Never elects a learner, whose heartbeats carry asyncLearner, and a learner never requests an election
  (reference-impl/broker/role/role-decision.ts).
cause: >-
  Learners identify themselves only to their master, so the controllers do not know which replicas are learners. An unclean election
  picks any live replica. The first broker to register in a group also becomes master, even if it is a learner.
upstream: 10013
analysis:
  history:
    - A is master. B is a learner, so no send waits for it.
    - A fails, and an unclean election picks B.
    - A returns, and truncates the messages that B had not received.
  reproduction: |-
    The scenario shows a second way for a learner to be elected, which loses nothing: it registers first in a new group.
  fixLimits: >-
    The second rule makes the controllers count a healthy learner as dead.
references: [https://github.com/apache/rocketmq/issues/10013, https://github.com/apache/rocketmq/pull/10014]
proof:
  scenario: learner-registers-first
shows:
  - scenarios: [learner-registers-first]
    steps: [the group stays offline]
    logs: [Begin to change to master]
    serverSettings: { asyncLearner: 'true' }
    failure:
      - { kind: lapse }
  - scenarios: [learner-not-elected-unclean]
    steps: [no other replica becomes master]
    logs: [Begin to change to master]
    serverSettings: { asyncLearner: 'true' }
    failure:
      - { kind: lapse }
note: A learner that starts first in a new group becomes master even without enableElectUncleanMaster, but nothing is lost in that case.

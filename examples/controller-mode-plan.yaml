title: Our move to controller mode
steps:
  - start: controllers
  - forbid writes: master
  - freeze: master
  - wait: aligned
  - stop: slaves
  - stop: master
  - upgrade: replicas
  - { set: { enableControllerMode: true, controllerAddr: '{controllers}', allAckInSyncStateSet: true }, on: replicas }
  - { unset: [brokerRole, brokerId], on: replicas }
  - start: master
  - allow writes: master
  - start: slaves

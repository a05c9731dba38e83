# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# A master and a slave with fixed roles. Their files list the controllers, but controller mode is off.
brokers:
  - { group: broker-a, release: new, roles: fixed, replicas: 2, toldControllers: true }

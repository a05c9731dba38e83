# yaml-language-server: $schema=../../../docs/schemas/topology.schema.json
# All brokers run the guest.
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2, guests: [0, 1] }

# The election is committed. Brokers can learn of it only by polling.
text: before it notifies the brokers of an election
role: controller
reference: false
reachedBy: [election]
java:
  - releases: '>=5.3.3'
    class: org.apache.rocketmq.controller.ControllerManager
    method: notifyBrokerRoleChanged

# yaml-language-server: $schema=../../docs/schemas/profile.schema.json
# RocketMQ's default timeouts and intervals. Slow: a frozen master is replaced after 11 s, and three controllers need 10 s to form a quorum.
keys: {}
deadlines:
  ready: 60 s
  online: 180 s # a former master of 5.3.3 can wait 60 s for its transaction check, and then 90 s for its dispatcher
  switch: 60 s
  stop: 120 s # brokers of 5.3.2 and 5.3.3 may wait 90 s for their dispatcher (apache/rocketmq#9811)
  quiet: 30 s

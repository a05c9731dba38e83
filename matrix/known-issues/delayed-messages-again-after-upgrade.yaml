title: A broker that needs more than 10 seconds to load its store delivers all delayed messages again, including those from past days.
harm: doubled
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=5.0.0 <=5.1.1'
seen: [5.1.1]
fixed: 5.1.2
source:
  - org.apache.rocketmq.broker.schedule.ScheduleMessageService (its constructor starts the timer that saves the offsets in 5.0.0 to 5.1.1; since 5.1.2 start() does)
avoid:
  text: Back up config/delayOffset.json, and check the file before consumers resume.
cause: >-
  Every 10 seconds from the moment it is created, the broker saves the delivery progress of each delay level. While the store is still
  loading, that table is empty, so delayOffset.json is overwritten before it is read.
upstream: 6881
references: [https://github.com/apache/rocketmq/issues/6881]
proof:
  scenario: slow-store-load
requirement: CTL-REG-27
# No symptom: the broker logs neither that it saves an empty table nor that it loads one.

title: Releases before 5.1.0 cannot read a message whose retry topic has a name longer than 127 characters. A downgraded broker truncates its commit log at the first such message.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, single]
  during: way-back
affected: '>=4.0.0 <=5.0.0'
seen: []
fixed: 5.1.0
source:
  - org.apache.rocketmq.store.CommitLog#checkMessageAndReturnSize (up to 5.0.0 it knows one magic code of messages, and recoverNormally ends at another)
  - org.apache.rocketmq.common.message.MessageVersion (the second magic code, since 5.1.0)
  - org.apache.rocketmq.broker.util.HookUtils#checkBeforePutMessage (since 5.1.0 only topics that begin with %RETRY% may be that long)
avoid:
  text: Before you roll back, run mqadmin topicList and look for %RETRY% topics with such long names. If there are any, stay on 5.1.0 or later.
cause: >-
  The name of a POP consumer's retry topic contains both the group name and the topic name. From 5.1.0 on, messages with longer topic
  names use a different format. Older releases treat the first such message as the end of the log, and truncate everything after it.
references: [https://github.com/apache/rocketmq/pull/5611]
note: Found in the source; not observed on a release.

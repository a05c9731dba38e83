title: A broker exits at start if its file sets an authentication strategy but no authorization strategy.
harm: stopped
always: true
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    authenticationStrategy: set
    authorizationStrategy: unset
affected: '5.3.0'
seen: [5.3.0]
fixed: 5.3.1
source:
  - org.apache.rocketmq.auth.authorization.factory.AuthorizationFactory#getStrategy (checks the other setting in 5.3.0; corrected in 5.3.1)
avoid:
  text: Remove authenticationStrategy from the file (the default is the same), or set both strategies.
  fromSource: true
cause: The authorization factory checks whether authenticationStrategy is set, and then loads the class named by authorizationStrategy. That setting is empty, so the broker exits with code 255.
references: [https://github.com/apache/rocketmq/issues/8613]

title: Consumers behind a proxy receive no messages when authorization is enabled on the brokers, and no error is logged.
harm: stopped
always: true
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    authorizationEnabled: true
  beside: proxy
affected: '>=5.3.0 <=5.3.3'
seen: []
fixed: 5.3.4
source:
  - org.apache.rocketmq.broker.processor.PopMessageProcessor#processRequest (sets the time in the decoded header since 5.3.4)
  - org.apache.rocketmq.auth.authorization.builder.DefaultAuthorizationContextBuilder (decodes the request earlier)
avoid:
  text: Authenticate and authorize clients in the proxy, and block their access to the brokers' ports. You can then set authorizationEnabled=false on the brokers.
  settings: { authorizationEnabled: false }
  fromSource: true
cause: >-
  The proxy leaves the request's timestamp for the broker to set. By then, the authorization check has already decoded the request, so
  the broker sets the timestamp in a place that is no longer read. Every request is treated as timed out.
references: [https://github.com/apache/rocketmq/issues/9518, https://github.com/apache/rocketmq/issues/9862, https://github.com/apache/rocketmq/issues/9176]
note: Found in the source; not observed. Reports attribute it to ACL 2.0 as a whole, but in the source only authorizationEnabled triggers it, not authenticationEnabled.

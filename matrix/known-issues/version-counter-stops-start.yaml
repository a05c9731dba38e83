title: A long-running broker does not start after the upgrade, because a counter in its files exceeds 2,147,483,647.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  during: upgrade
affected: '5.4.0'
seen: []
fixed: 5.5.0
source:
  - org.apache.rocketmq.remoting.protocol.DataVersion#counter (read by fastjson2 2.0.43 in 5.4.0, which parses it as an int; 5.5.0 comes with 2.0.59)
avoid:
  text: >-
    Skip 5.4.0: start the broker on its former release, or on 5.5.0 or later.
cause: >-
  Each file in store/config has a change counter. 5.4.0 reads these files with a different JSON library, in a version that fails on
  numbers of that size. The timer metrics file changes with every timer message, so it reaches the limit first.
upstream: 10107
references: [https://github.com/apache/rocketmq/issues/10107]
requirement: CTL-REG-42
proof:
  scenario: large-version-counter
shows:
  - log: 'JSONException[^\n]*(overflow|3000000000)'
    failure:
      - { kind: process-exit }

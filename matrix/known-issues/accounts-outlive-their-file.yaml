title: Accounts keep working after their ACL file is emptied, until the broker restarts.
harm: exposed
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    aclEnable: true
affected: '>=4.4.0 <=5.3.2'
seen: [4.9.7, 5.3.2]
fixed: 5.3.3
source:
  - org.apache.rocketmq.acl.plain.PlainPermissionManager#load (skips an empty file and keeps what it read before; originally in the class PlainPermissionLoader)
avoid:
  text: Leave one account without permissions in the file, or restart the broker after you remove the last account.
cause: An empty file is skipped on reload. Loaded accounts are removed only when others replace them, so they remain.
references: [https://github.com/apache/rocketmq/pull/9363]
note: 5.3.3 is not affected because it no longer uses these files.

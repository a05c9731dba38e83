title: A setting that an operator has changed with updateControllerConfig has its old value again after the controller restarts.
harm: untidy
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.controller.ControllerManager (saves updates to configStorePath)
  - org.apache.rocketmq.namesrv.NamesrvStartup#parseCommandlineAndConfigFile (points only the NameServer's configStorePath to the -c file)
avoid:
  text: Write each change into the configuration file of every controller too.
ownServer: >-
  Appends each update to the file that it was started with (reference-impl/config/live.ts).
cause: >-
  A controller saves an update to a file that it does not read when it starts. An operator who has turned off unclean elections this way
  gets them back without a warning.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/controller/src/main/java/org/apache/rocketmq/controller/ControllerManager.java]
proof:
  scenario: controller-setting-survives-restart
shows:
  - scenarios: [controller-setting-survives-restart]
    steps: [every controller has electMasterMaxRetryCount=7]
    failure:
      - { kind: assertion, id: [running-setting], fields: { key: electMasterMaxRetryCount, seen: '3' } }
note: Observed with a controller that is embedded in a NameServer. By the source, a standalone controller does the same.

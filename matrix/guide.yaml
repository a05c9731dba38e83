# The sections of the deployment guide on Apache RocketMQ's website, each with its statements in the guide's order.

- title: Controller deployment
  original: Controller 部署
  statements:
    [CTL-DEP-04, CTL-DEP-05, CTL-DEP-06, CTL-DEP-02, CTL-DEP-08, CTL-DEP-07]

- title: Controller embedded in the NameServer
  original: Controller 嵌入 NameServer 部署
  statements:
    [CTL-DEP-01, CTL-CFG-01, CTL-CFG-02, CTL-CFG-03, CTL-CFG-04, CTL-CFG-05, CTL-DEP-10, CTL-CFG-07, CTL-CFG-08, CTL-CFG-06,
     CTL-CFG-09]

- title: Standalone controller
  original: Controller 独立部署
  statements:
    [CTL-DEP-03, CTL-DEP-09]

- title: Broker deployment
  original: Broker 部署
  statements:
    [CTL-BRK-01, CTL-BRK-03, CTL-BRK-08, CTL-BRK-09, CTL-BRK-10, CTL-BRK-11, CTL-BRK-12, CTL-BRK-14, CTL-BRK-13, CTL-BRK-15,
     CTL-BRK-16, CTL-BRK-17, CTL-PAR-05, CTL-BRK-18, CTL-BRK-19, CTL-BRK-02, CTL-BRK-21]

- title: Compatibility
  original: 兼容性
  statements:
    [CTL-CMP-13, CTL-CMP-14, CTL-CMP-15, CTL-CMP-16, CTL-CMP-01, CTL-CMP-02, CTL-CMP-03, CTL-CMP-04, CTL-CMP-05, CTL-CMP-06,
     CTL-CMP-07, CTL-CMP-08, CTL-CMP-09, CTL-CMP-10, CTL-CMP-11, CTL-CMP-12]

- title: Upgrade notes
  original: 升级注意事项
  statements:
    [CTL-UPG-01, CTL-UPG-02, CTL-UPG-03, CTL-UPG-04, CTL-UPG-16, CTL-UPG-05, CTL-UPG-06]

Feature: Documented default settings
  The settings that brokers and controllers report when their files contain only addresses and folders.

  Rule: Brokers and controllers report the documented defaults

    @id:server-default
    Scenario Outline: a <role> has <key>=<value> by default
      When servers start with the default settings
      Then every <role> has <key>=<value>

      @CTL-BRK-01 @guide @enableControllerMode
      Examples:
        | role   | key                  | value | id                          |
        | broker | enableControllerMode | false | broker-enableControllerMode |

      @CTL-BRK-06
      Examples:
        | role   | key                            | value | id                                    |
        | broker | fetchControllerAddrByDnsLookup | false | broker-fetchControllerAddrByDnsLookup |

      @CTL-BRK-07
      Examples:
        | role   | key                             | value | id                                     |
        | broker | controllerHeartBeatTimeoutMills | 10000 | broker-controllerHeartBeatTimeoutMills |

      @CTL-BRK-08 @guide @syncBrokerMetadataPeriod
      Examples:
        | role   | key                      | value | id                              |
        | broker | syncBrokerMetadataPeriod | 5000  | broker-syncBrokerMetadataPeriod |

      @CTL-BRK-09 @guide @checkSyncStateSetPeriod
      Examples:
        | role   | key                     | value | id                             |
        | broker | checkSyncStateSetPeriod | 5000  | broker-checkSyncStateSetPeriod |

      @CTL-BRK-10 @guide @syncControllerMetadataPeriod
      Examples:
        | role   | key                          | value | id                                  |
        | broker | syncControllerMetadataPeriod | 10000 | broker-syncControllerMetadataPeriod |

      @CTL-BRK-11 @guide @haMaxTimeSlaveNotCatchup
      Examples:
        | role   | key                      | value | id                              |
        | broker | haMaxTimeSlaveNotCatchup | 15000 | broker-haMaxTimeSlaveNotCatchup |

      @CTL-BRK-13 @guide @allAckInSyncStateSet
      Examples:
        | role   | key                  | value | id                          |
        | broker | allAckInSyncStateSet | false | broker-allAckInSyncStateSet |

      @CTL-BRK-15 @guide @syncFromLastFile
      Examples:
        | role   | key              | value | id                      |
        | broker | syncFromLastFile | false | broker-syncFromLastFile |

      @CTL-BRK-16 @guide @asyncLearner
      Examples:
        | role   | key          | value | id                  |
        | broker | asyncLearner | false | broker-asyncLearner |

      @CTL-BRK-18 @guide @inSyncReplicas
      Examples:
        | role   | key            | value | id                    |
        | broker | inSyncReplicas | 1     | broker-inSyncReplicas |

      @CTL-BRK-19 @guide @minInSyncReplicas
      Examples:
        | role   | key               | value | id                       |
        | broker | minInSyncReplicas | 1     | broker-minInSyncReplicas |

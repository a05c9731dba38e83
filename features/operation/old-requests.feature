Feature: What a broker of release 4 answers to an operator's requests

  Rule: An old broker reports its tables without the fields of release 5

    @id:requests-to-old-broker
    Scenario: an old master lists its topics and consumer groups in the format of its release
      Given an ASYNC_MASTER with a slave, old brokers, with traffic
      Then the master answers these requests
        | request                             | code    | with | response |
        | every request                       |         | topic: Edge, defaultTopic: TBW102, readQueueNums: 2, writeQueueNums: 2, perm: 6, topicFilterType: SINGLE_TAG | |
        | UPDATE_AND_CREATE_TOPIC             | SUCCESS | attributes: +message.type=FIFO | |
        | GET_ALL_TOPIC_CONFIG                | SUCCESS | | topicConfigTable: {Edge: {readQueueNums: 2, attributes: null}}, dataVersion: {stateVersion: null} |
        | GET_ALL_TOPIC_CONFIG                | SUCCESS | | mappingDataVersion: null, topicQueueMappingDetailMap: null, topicQueueMappingInfoMap: null |
        | UPDATE_AND_CREATE_SUBSCRIPTIONGROUP | SUCCESS | body: {groupName: edge, consumeMessageOrderly: true} | |
        | GET_ALL_SUBSCRIPTIONGROUP_CONFIG    | SUCCESS | | subscriptionGroupTable: {edge: {retryMaxTimes: 16, consumeMessageOrderly: null, groupRetryPolicy: null}}, forbiddenTable: null |
        | GET_ALL_CONSUMER_OFFSET             | SUCCESS | | offsetTable: {}, dataVersion: null |

    @id:correction-offsets-of-old-broker
    Scenario: an old master gives the smallest offsets of a topic without regard to the compared group
      Given an ASYNC_MASTER with a slave, old brokers, with traffic
      Then the master answers these requests
        | request                 | code    | with                                                                                                         | response                  |
        | every request           |         | topic: Edge, defaultTopic: TBW102, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicFilterType: SINGLE_TAG |                           |
        | UPDATE_AND_CREATE_TOPIC | SUCCESS |                                                                                                              |                           |
        | every request           |         | topic: Edge, queueId: 0                                                                                      |                           |
        | UPDATE_CONSUMER_OFFSET  | SUCCESS | consumerGroup: edge, commitOffset: 5                                                                         |                           |
        | UPDATE_CONSUMER_OFFSET  | SUCCESS | consumerGroup: behind, commitOffset: 3                                                                       |                           |
        | QUERY_CORRECTION_OFFSET | SUCCESS | compareGroup: behind, filterGroups: behind                                                                   | correctionOffsets: {0: 5} |

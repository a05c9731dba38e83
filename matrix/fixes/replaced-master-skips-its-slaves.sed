# 5.5.1 store org/apache/rocketmq/store/CommitLog.java
1048a\
        if (isReplacedMaster(needHandleHA)) {\
            return CompletableFuture.completedFuture(new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null));\
        }
1209a\
        if (isReplacedMaster(needHandleHA)) {\
            return CompletableFuture.completedFuture(new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null));\
        }
1337a\
    /** Whether the broker has become a slave since it admitted a message, which would then wait for no replica. */\
    private boolean isReplacedMaster(boolean waitsForReplicas) {\
        return !waitsForReplicas && this.defaultMessageStore.getBrokerConfig().isEnableControllerMode()\
            && this.defaultMessageStore.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE;\
    }\


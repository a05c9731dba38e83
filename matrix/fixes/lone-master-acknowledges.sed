# 5.5.1 store org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.java
108a\
                    // An earlier proposal may be pending. Do not propose a slave again that it removes.\
                    if (this.isSynchronizingSyncStateSet) {\
                        newSyncStateSet.retainAll(this.remoteSyncStateSet);\
                    }
111,112d

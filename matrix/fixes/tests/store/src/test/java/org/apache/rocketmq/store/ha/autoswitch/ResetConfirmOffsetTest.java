package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ResetConfirmOffsetTest extends ReplicaTestBase {
    @Test
    public void confirmsNothingOfALostLog() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        master.setConfirmOffset(put(master, 3));
        master.shutdown();
        UtilAll.deleteFile(file(1, "commitlog"));
        assertEquals(0, open(1).getConfirmOffset());
    }
}

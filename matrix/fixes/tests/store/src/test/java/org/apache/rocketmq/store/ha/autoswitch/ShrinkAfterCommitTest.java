package org.apache.rocketmq.store.ha.autoswitch;

import java.util.Arrays;
import java.util.List;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ShrinkAfterCommitTest extends ReplicaTestBase {
    @Test
    public void waitsForLostSlavesUntilTheControllerRemovesThem() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L, 3L);
        List<DefaultMessageStore> slaves = Arrays.asList(follow(open(2), master), follow(open(3), master));
        await("a replicated send", () -> send(master).join() == PutMessageStatus.PUT_OK);
        slaves.forEach(slave -> ha(slave).getHAClient().shutdown());
        await("closed connections", () -> ha(master).getConnectionList().isEmpty());
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, send(master).join());
        assertEquals(set(1L), ha(master).maybeShrinkSyncStateSet());
        ha(master).setSyncStateSet(set(1L));
        assertEquals(PutMessageStatus.PUT_OK, send(master).join());
    }
}

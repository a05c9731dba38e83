package org.apache.rocketmq.test.autoswitchrole;

import io.openmessaging.storage.dledger.DLedgerServer;
import io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.controller.register.ApplyBrokerIdRequestHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class FlushControllerLogTest extends BrokerGroupTestBase {
    /** A flush of a mapping cannot be observed from Java, so this checks the write that precedes it. */
    @Test
    public void leaderWritesAnEntryBeforeItCountsIt() throws Exception {
        startController();
        DLedgerServer server = (DLedgerServer) FieldUtils.readField(controller.getController(), "dLedgerServer", true);
        DLedgerMmapFileStore store = (DLedgerMmapFileStore) server.getDLedgerStore();
        CompletableFuture<Boolean> wasWritten = new CompletableFuture<>();
        store.addAppendHook((entry, bytes, bodyOffset) -> {
            ByteBuffer stored = store.getDataFileList().getLastMappedFile().sliceByteBuffer();
            stored.position((int) entry.getPos()).limit((int) entry.getPos() + bytes.remaining());
            wasWritten.complete(stored.equals(bytes));
        });
        ApplyBrokerIdRequestHeader request = new ApplyBrokerIdRequestHeader("cluster", "group", 1L, "127.0.0.1:1;1");
        assertEquals(ResponseCode.SUCCESS, controller.getController().applyBrokerId(request).get().getCode());
        assertTrue(wasWritten.get());
    }
}

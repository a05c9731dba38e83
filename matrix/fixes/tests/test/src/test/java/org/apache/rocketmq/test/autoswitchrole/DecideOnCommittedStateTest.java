package org.apache.rocketmq.test.autoswitchrole;

import io.openmessaging.storage.dledger.DLedgerServer;
import io.openmessaging.storage.dledger.exception.DLedgerException;
import io.openmessaging.storage.dledger.protocol.DLedgerResponseCode;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.controller.register.ApplyBrokerIdRequestHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class DecideOnCommittedStateTest extends BrokerGroupTestBase {
    @Test
    public void doesNotGiveAnIdAwayWhileAnEarlierGrantIsUndecided() throws Exception {
        startController();
        DLedgerServer server = (DLedgerServer) FieldUtils.readField(controller.getController(), "dLedgerServer", true);
        // DLedger applies no entry while it has an error.
        FieldUtils.writeField(server.getFsmCaller(), "error", new DLedgerException(DLedgerResponseCode.UNKNOWN, "held"), true);
        await("the timeout", applyForFirstId("127.0.0.1:1;1")::isCancelled);
        long end = server.getDLedgerStore().getLedgerEndIndex();
        CompletableFuture<RemotingCommand> second = applyForFirstId("127.0.0.1:2;2");
        await("another entry", () -> server.getDLedgerStore().getLedgerEndIndex() > end);
        FieldUtils.writeField(server.getFsmCaller(), "error", null, true);
        assertEquals(ResponseCode.CONTROLLER_BROKER_ID_INVALID, second.get().getCode());
    }

    private CompletableFuture<RemotingCommand> applyForFirstId(String checkCode) {
        return controller.getController().applyBrokerId(new ApplyBrokerIdRequestHeader("cluster", "group", 1L, checkCode));
    }
}

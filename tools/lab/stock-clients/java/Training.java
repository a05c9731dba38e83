import java.net.InetAddress;
import java.net.ServerSocket;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/** Loads the classes that clients and mqadmin need, for a class-data archive. Its NameServer is a socket that never responds. */
public final class Training {
  private Training() {}

  public static void main(String[] args) throws Exception {
    MQAdminStartup.initCommand();
    RemotingSerializable.decode(RemotingSerializable.encode(new TopicConfig("Training")), TopicConfig.class);
    new DefaultMQPushConsumer("CG_TRAINING");
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
      DefaultMQProducer producer = new DefaultMQProducer("PG_TRAINING");
      producer.setNamesrvAddr("127.0.0.1:" + silent.getLocalPort());
      producer.setMqClientApiTimeout(300);
      producer.start();
      producer.send(new Message("Training", new byte[1]));
    } finally {
      System.exit(0); // the send always fails, and the client's threads would keep the JVM alive
    }
  }
}

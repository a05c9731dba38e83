import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;

/** Provides the clients' ACL credentials. They come from the environment, because all users can read command lines. */
final class Signing {
  private Signing() {}

  /** Returns the hook that signs requests, or null if no account is set. */
  static RPCHook hook() {
    String accessKey = System.getenv("SWITCHLAB_ACCESS_KEY");
    String secretKey = System.getenv("SWITCHLAB_SECRET_KEY");
    return accessKey == null ? null : new AclClientRPCHook(new SessionCredentials(accessKey, secretKey));
  }
}

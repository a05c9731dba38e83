title: A proxy with enableACL=true accepts gRPC clients without a valid account.
harm: exposed
always: true
role: proxy
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    enableACL: true
affected: '5.1.0'
seen: []
fixed: 5.1.1
source:
  - org.apache.rocketmq.proxy.grpc.GrpcServerBuilder#configInterceptor (uses the default check when none is registered since 5.1.1)
avoid: null
cause: The proxy loads its access checks from a resource file. 5.1.0 does not include that file, so the proxy starts without any check.
references: [https://github.com/apache/rocketmq/issues/6185, https://github.com/apache/rocketmq/issues/6768]
note: Found in the source; not observed on a release.

# Access control (ACL 1.0 and 2.0) and TLS.

- id: acl-no-key
  impact: outage
  fragments:
    - { text: 'No accessKey is configured', class: [PlainPermissionManager], releases: '>=4.9.3 <=5.1.4' }
  cause: >-
    The broker has access control enabled, and the request was not signed. Slaves, proxies, dashboards and mqadmin need credentials just as
    applications do.
  remedy: >-
    Give the client an AclClientRPCHook, mqadmin an account in conf/tools.yml, and other brokers an entry in globalWhiteRemoteAddresses.
  confirm: The broker has aclEnable = true. Its log names the remote address.
  rules: [D63/refused, D92/unsigned, D84/unsigned]

- id: acl-unknown-key
  impact: outage
  fragments:
    - { text: 'No acl config for', class: [PlainPermissionManager], releases: '>=4.9.3 <=5.1.4' }
    - { text: 'No PlainAccessResource for accessKey', class: [PlainPermissionManager], releases: '>=4.9.7 <=5.1.4' }
  cause: The broker has no account with the client's accessKey.
  remedy: Add the account to plain_acl.yml on every broker, slaves included, or correct the key in the client.
  confirm: Look for the key in conf/plain_acl.yml and conf/acl on the broker that refused the request.
  rules: [D92/unknown, D63/unknown-account, D68/differs, D84/unknown]
  follows: [acl-file-invalid, acl-short-key, acl-file-missing]

- id: acl-bad-signature
  impact: outage
  fragments:
    - { text: 'Check signature failed for accessKey', class: [PlainPermissionManager], releases: '>=4.9.3 <=5.1.4' }
  cause: The signature of a request is wrong.
  candidates:
    - id: other-secret
      cause: The client's secretKey differs from the broker's.
      check: The broker's own mqadmin fails with the same account too.
      remedy: Use the same secretKey on both sides.
    - id: other-fields
      cause: The releases of the client and the broker sign different fields.
      check: The broker's own mqadmin works with the same account.
      remedy: Use a client of the broker's release.
  rules: [D92/unknown, D84/unknown, D68/differs]

- id: acl-needs-admin
  impact: outage
  fragments:
    - text: 'Need admin permission for request code'
      class: [PlainPermissionManager, PlainPermissionChecker]
      releases: '>=4.9.3 <=5.1.4'
  cause: The request requires an administrator, but the account is not one.
  remedy: 'Use an account with admin: true.'
  confirm: Check the account in plain_acl.yml.
  rules: [D92/no-admin]

- id: acl-no-permission
  impact: outage
  fragments:
    - { text: 'No default permission for', class: [PlainPermissionManager, PlainPermissionChecker], releases: '>=4.9.3 <=5.1.4' }
  cause: The account has no permission for this topic or group. A consumer needs SUB on both its topic and its group.
  remedy: Add the resource to topicPerms or groupPerms of the account, on every broker.
  confirm: The message names the resource. Compare it with the account in plain_acl.yml.

- id: acl-short-key
  impact: start
  fragments:
    - { text: 'cannot be null and length should longer than 6', class: [PlainPermissionManager], releases: '>=4.9.3 <=5.1.4' }
    - { text: 'value length should longer than 6', class: [PlainPermissionManager], releases: '>=4.9.3 <=5.1.4' }
  cause: An accessKey or secretKey is missing or has 6 characters or fewer, so the accounts are not loaded.
  confirm: Check the accounts in plain_acl.yml.
  rules: [D68/short-key]

- id: acl-file-invalid
  impact: start
  fragments:
    - { text: 'Parse Resource format error', class: [Permission], releases: '>=4.9.3 <=5.1.4' }
    - { text: 'Parse resource permission', class: [Permission], releases: '>=4.9.3 <=5.1.4' }
    - { text: 'examine scope Exception', class: [AclUtils], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Netaddress examine Exception', class: [RemoteAddressStrategyFactory], releases: '>=4.9.3 <=4.9.7' }
    - text: 'org.yaml.snakeyaml'
      origin: library
      pattern: 'Exception[^]*(?:AclUtils|PlainPermission)'
    - text: 'PlainPermissionManager.load'
      class: [PlainPermissionManager]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'ClassCastException|NullPointerException|JSONException'
    - { text: 'AclUtils.getYamlDataObject', class: [AclUtils], releases: '>=4.9.3 <=5.5.1' }
  cause: 'plain_acl.yml or tools.yml has an entry that cannot be parsed: YAML syntax, a permission or an allow-list address.'
  remedy: Correct the entry. Permissions are written as topicA=PUB|SUB, and keys that consist of digits need quotes.
  confirm: Run the doctor on the file. It reports the line.
  rules: [D68]
  follows: [acl-short-key]

- id: acl-not-loaded
  impact: start
  vague: true
  fragments:
    - text: 'BrokerController.initialAcl'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.1.4'
      pattern: 'ClassCastException|NullPointerException'
  cause: The broker has aclEnable = true and could not load its accounts, so it exits.
  remedy: Correct conf/plain_acl.yml. The exception under "Unable to init service" in broker.log says what is wrong with it.
  confirm: Run the doctor on the file. It reports the line.
  rules: [D68, D63/no-accounts]
  follows: [acl-short-key, acl-file-invalid, acl-file-missing]
  see: [broker.log]

- id: acl-file-missing
  impact: degraded
  fragments:
    - { text: 'No data in file', class: [PlainPermissionManager], releases: '>=4.9.7 <=5.1.4' }
    - { text: 'file is not data', class: [PlainPermissionManager], releases: '4.9.3' }
  cause: The accounts file is missing or empty.
  confirm: Check that conf/plain_acl.yml under ROCKETMQ_HOME contains accounts.
  rules: [D63/no-accounts]

- id: acl-signing-unavailable
  impact: outage
  ambiguous: true
  fragments:
    - { text: 'CAL_SIGNATURE_FAILED', class: [AclSigner], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Algorithm HmacSHA1 not available', origin: java }
  cause: >-
    The client cannot compute a signature. The secretKey is empty, or the script's java.ext.dirs hides the JDK's cryptography provider.
  remedy: Set the secretKey. In bin/tools.sh, add the JDK's jre/lib/ext folder to -Djava.ext.dirs.
  confirm: The "Caused by" line names the algorithm or the key.

- id: auth-no-provider
  impact: start
  fragments:
    - { text: 'MetadataProvider is not configured', class: [AclAuthorizationHandler], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Failed to load the authentication', class: [AuthenticationFactory], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Failed to load the authorization', class: [AuthorizationFactory], releases: '>=5.3.3 <=5.5.1' }
  cause: Authentication or authorization is enabled, but its provider class is not set or cannot be loaded.
  remedy: >-
    Set authenticationMetadataProvider and authorizationMetadataProvider to the Local…MetadataProvider classes, with their full package
    names.
  confirm: Check the four provider keys in the broker's file.
  rules: [D62/no-provider]
  follows: [rocksdb-locked]

- id: auth-strategy-exit
  impact: start
  fragments:
    - text: 'AuthorizationFactory.getStrategy'
      class: [AuthorizationFactory]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'ClassNotFoundException|NullPointerException'
  issue: broker-exits-on-authentication-strategy
  confirm: The file has authenticationStrategy and no authorizationStrategy.

- id: auth-first-user
  impact: start
  fragments:
    - { text: 'Init authentication user error', class: [AuthenticationMetadataManagerImpl], releases: '>=5.3.3 <=5.5.1' }
    - text: 'Init inner client authentication credentials error'
      class: [AuthenticationMetadataManagerImpl]
      releases: '>=5.3.3 <=5.5.1'
  cause: The broker could not create the user defined by initAuthenticationUser or innerClientAuthenticationCredentials.
  remedy: >-
    Write each as JSON on one line, the first with username and password, the second with accessKey and secretKey, and configure a metadata
    provider.
  confirm: The "Caused by" line gives the reason.
  rules: [D62/no-provider]
  follows: [auth-no-provider]

- id: auth-no-user
  impact: outage
  fragments:
    - { text: 'username cannot be null', class: [DefaultAuthenticationHandler], releases: '>=5.3.3 <=5.5.1' }
  cause: The server requires authentication, and the request had no credentials.
  remedy: >-
    Give the client credentials, mqadmin an account in conf/tools.yml, and brokers and proxies innerClientAuthenticationCredentials.
  confirm: auth_audit.log or broker.log names the remote address.
  rules: [D63/unsigned, D92/unsigned, D84]

- id: auth-unknown-user
  impact: outage
  fragments:
    - text: ' is not found.'
      class: [TimerMessageStore]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'User:(?<user>\S+) is not found'
    - text: ' is disabled.'
      class: [DefaultAuthenticationHandler]
      releases: '>=5.3.3 <=5.5.1'
      pattern: 'User:(?<user>\S+) is disabled'
  cause: The user {user|of the request} does not exist on this broker, or is disabled. Each broker has its own users.
  remedy: Create or enable the user on every broker with `mqadmin createUser` or `updateUser`.
  confirm: Run `mqadmin listUser -b <broker>`.
  rules: [D63/other-credentials, D92/unknown, D84/unknown]

- id: auth-bad-signature
  impact: outage
  fragments:
    - { text: 'check signature failed.', class: [DefaultAuthenticationHandler], releases: '>=5.3.3 <=5.5.1' }
  cause: The password that signed the request is not the one that the broker has for this user.
  remedy: Correct the client's secretKey, or set the password with `mqadmin updateUser` on every broker.
  confirm: Try the same user with mqadmin.
  rules: [D63/other-credentials, D92/unknown, D84/unknown]

- id: auth-no-permission
  impact: outage
  fragments:
    - { text: 'has no permission to access', class: [AclAuthorizationHandler], releases: '>=5.3.3 <=5.5.1' }
  cause: The user has no policy that allows this action on this resource from its address.
  remedy: Grant it with `mqadmin createAcl` or `updateAcl`. A consumer needs Sub on both its topic and its group.
  confirm: Run `mqadmin getAcl -s User:<name>`.

- id: tls-required
  impact: outage
  fragments:
    - text: 'establish an insecure connection while this server is running in SSL enforcing mode'
      class: [NettyRemotingServer]
      releases: '>=4.9.3 <=5.5.1'
  cause: A client connected without TLS to a server that enforces it.
  remedy: Enable TLS (-Dtls.enable=true) in the client, including brokers and mqadmin, or run the server with -Dtls.server.mode=permissive.
  confirm: The server's command line has tls.server.mode=enforcing.
  rules: [D64/modes]

- id: tls-disabled
  impact: outage
  fragments:
    - { text: 'while this server is running in SSL disabled mode', class: [NettyRemotingServer], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'in SSL disabled mode doesn''t support ssl client', class: [NettyRemotingServer], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'NotSslRecordException', origin: library }
  cause: One side uses TLS and the other does not.
  remedy: 'Use the same mode on both: -Dtls.server.mode on the server, and tls.enable or enableSsl in the client.'
  confirm: '`openssl s_client -connect <address>` shows whether the port speaks TLS.'
  rules: [D64/modes, D64/not-encrypted]

- id: tls-context
  impact: start
  fragments:
    - { text: 'Failed to create SSLContext', class: [NettyRemotingClient], releases: '>=4.9.3 <=5.3.3' }
    - { text: 'Failed to create SslContext', class: [NettyRemotingClient], releases: '>=5.5.0 <=5.5.1' }
    - { text: 'but sslContext is null', class: [NettyRemotingServer], releases: '>=4.9.3 <=5.3.3' }
    - { text: 'does not contain valid private key', origin: library }
    - { text: 'does not contain valid certificates', origin: library }
  cause: The certificate or key for TLS cannot be loaded.
  remedy: 'Check the paths in tls.properties. The key must be PEM in PKCS#8 format.'
  confirm: As the server's user, check that `openssl x509` and `openssl pkey` can read the two files.
  rules: [D64/certificate]

- id: tls-handshake
  impact: outage
  ambiguous: true
  fragments:
    - { text: 'SSLHandshakeException', origin: java }
    - { text: 'PKIX path building failed', origin: java }
  cause: 'The TLS handshake failed: a certificate is expired or not trusted, or the two sides share no protocol version.'
  remedy: Renew the certificate, or add its certificate authority to the trusted certificates of the other side.
  confirm: '`openssl s_client -connect <address>` shows the chain and its dates.'
  rules: [D64/certificate, D64/any-certificate]

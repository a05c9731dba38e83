# Startup failures caused by the environment, the JVM, or settings that are validated at startup.

- id: home-not-set
  impact: start
  fragments:
    - text: 'variable in your environment to match the location of the RocketMQ installation'
      class: [BrokerStartup]
      releases: '>=4.9.3 <=5.5.1'
    - text: 'variable in your environment!'
      class: [ControllerStartup]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'ROCKETMQ_HOME'
  cause: ROCKETMQ_HOME is not set. The process was started without the scripts in bin, or on Windows, where they need the variable.
  remedy: Set ROCKETMQ_HOME to the folder that contains bin and conf, in the environment of the process.
  confirm: The folder that `echo $ROCKETMQ_HOME` prints has conf/broker.conf.

- id: java-not-found
  impact: start
  fragments:
    - { text: 'Please set the JAVA_HOME variable', origin: script }
  cause: 'The start script finds no Java: JAVA_HOME is unset, or has no bin/java.'
  remedy: Set JAVA_HOME to a 64-bit JDK. sudo and systemd do not pass on the variables of your shell.
  confirm: '`$JAVA_HOME/bin/java -version` works as the user that starts RocketMQ.'

- id: jvm-options
  impact: start
  fragments:
    - { text: 'Unrecognized VM option', origin: java }
    - { text: 'Unrecognized option:', origin: java }
    - text: '-Djava.ext.dirs='
      origin: java
      pattern: 'is not supported'
    - { text: 'Invalid initial heap size', origin: java }
    - { text: 'Invalid maximum heap size', origin: java }
    - { text: 'Initial heap size set to a larger value', origin: java }
    - { text: 'Error opening log file', origin: java }
    - { text: 'Invalid -Xlog option', origin: java }
  cause: Java rejects an option of the start script.
  candidates:
    - id: removed
      cause: The scripts of older releases have options that newer JDKs removed, such as those of the CMS collector.
      check: Compare `java -version` with the options in the script and in JAVA_OPT_EXT.
      remedy: Remove that option from bin/runbroker.sh, runserver.sh or tools.sh, or run the release with Java 8.
      ruledOutBy:
        - anywhere: java-8
          because: the input shows Java 8
      shownBy:
        - entry: 'Unrecognized VM option .\S*(?:CMS|ConcMarkSweep|ParNew|PrintGC|PrintAdaptive|GCLogFile|PermSize|BiasedLocking)|java\.ext\.dirs=.* is not supported'
    - id: too-new
      cause: The option needs a newer Java than the one that the script starts.
      check: Run `$JAVA_HOME/bin/java -version`. It can differ from the Java on the PATH.
      remedy: Remove the option, or set JAVA_HOME to a newer JDK.
      shownBy:
        - entry: 'Unrecognized option: (?:--add-|-Xlog:)'
    - id: invalid
      cause: The option is misspelled, or its value is invalid.
      check: Look for it in the script and in JAVA_OPT_EXT.
      remedy: Correct it. -Xms must not exceed -Xmx, and a 32-bit Java allows less than 4 GB.
      shownBy:
        - entry: 'Invalid \w+ heap size|Initial heap size set'
    - id: log-folder
      cause: Java cannot create its GC log.
      check: The message names a file whose folder is missing or not writable.
      remedy: Create that folder, or change the path in the script.
      ruledOutBy:
        - entry: 'Unrecognized (?:VM )?option'
          because: Java does not know the option
      shownBy:
        - entry: 'Error opening log file'

- id: jvm-memory
  impact: start
  fragments:
    - { text: 'insufficient memory for the Java Runtime Environment', origin: java }
    - { text: 'Could not reserve enough space for', origin: java }
    - { text: 'os::commit_memory(', origin: java }
    - { text: 'Cannot allocate memory', origin: java }
  cause: >-
    The host cannot give the JVM the memory that it requests. The start scripts request a heap of 8 GB for a broker and 4 GB for a
    NameServer.
  remedy: >-
    Set a heap that fits, such as JAVA_OPT_EXT="-Xms1g -Xmx1g -Xmn512m", or add memory. If it ran before, also check vm.max_map_count.
  confirm: Compare `free -m`, or the container's limit, with -Xms in the command line.
  rules: [D47/heap]

- id: jvm-not-created
  impact: start
  vague: true
  fragments:
    - { text: 'Could not create the Java Virtual Machine', origin: java }
    - { text: 'Error occurred during initialization of VM', origin: java }
  cause: The JVM failed to start, so no RocketMQ code ran.
  remedy: 'Fix the error that the adjacent line of the output reports: an option or the heap size.'
  confirm: Run the start script in the foreground, and read its whole output.
  follows: [jvm-options, jvm-memory]

- id: killed-for-memory
  impact: outage
  fragments:
    - text: '$JAVA ${JAVA_OPT}'
      origin: script
      pattern: 'Killed|已杀死'
    - text: '"$JAVA" ${JAVA_OPT}'
      origin: script
      pattern: 'Killed|已杀死'
    - { text: 'Out of memory: Kill', origin: java }
    - { text: 'Reason:       OOMKilled', origin: java }
  cause: The process was killed by SIGKILL, which usually comes from the kernel when the host or the container runs out of memory.
  remedy: 'Keep the heap at half of the available memory or less: the store also needs direct memory and page cache.'
  confirm: '`dmesg | grep -i kill`, or `kubectl describe pod`, shows the OOM killer.'
  rules: [D47/heap]

- id: main-class-missing
  impact: start
  ambiguous: true
  fragments:
    - { text: 'Could not find or load main class', origin: java }
    - { text: '错误: 找不到或无法加载主类', origin: java }
  cause: >-
    Java cannot find RocketMQ's classes. Either the path of Java or RocketMQ has a space, the script is too old for this JDK, or this is the
    source archive.
  remedy: >-
    Use the binary release, in a path without spaces, and point ROCKETMQ_HOME at it. On Windows, put %CLASSPATH% in quotes in the scripts.
  confirm: '$ROCKETMQ_HOME/lib has the rocketmq jars, and the class path in the script includes lib/*.'

- id: java-modules
  impact: start
  fragments:
    - { text: 'InaccessibleObjectException', origin: java }
    - text: 'does not export'
      origin: java
      pattern: 'module java\.base'
    - { text: 'does not "opens', origin: java }
  cause: Java denies access to JDK internals that this release uses. Java 9 closed some of them, and Java 16 the rest.
  remedy: >-
    Add `--add-opens` for the package that the message names to JAVA_OPT_EXT, such as --add-opens=java.base/java.nio=ALL-UNNAMED, or use
    Java 8.
  confirm: '`java -version` shows 9 or later.'

- id: hessian-reflection-denied
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'InaccessibleObjectException', origin: java, pattern: 'java\.lang\.StackTraceElement\.\w+ accessible' }
    - { text: 'does not "opens', origin: java, pattern: 'java\.lang\.StackTraceElement\.\w+ accessible' }
  cause: On Java 16 and later, the controller's serialization library (Hessian) prints this stack trace at startup and continues.
  remedy: No action is needed.
  confirm: The log has "boot success" shortly before or after the stack trace.

- id: java-too-old
  impact: start
  fragments:
    - { text: 'UnsupportedClassVersionError', origin: java }
    - text: 'NoSuchMethodError'
      origin: java
      pattern: 'java[./]nio[./]\w*Buffer'
  cause: The classes were compiled with a newer JDK than the one that runs them.
  remedy: Run with that JDK, or use Apache's binary release, or build with JDK 8.
  confirm: Compare `java -version` with Build-Jdk in the manifest of the jar.

- id: class-path-conflict
  impact: start
  ambiguous: true
  fragments:
    - { text: 'NoSuchMethodError', origin: java }
    - { text: 'NoSuchFieldError', origin: java }
    - { text: 'NoClassDefFoundError', origin: java }
    - { text: 'AbstractMethodError', origin: java }
  cause: A class is missing, could not be initialized, or comes from a different version of its library than the caller expects.
  remedy: >-
    Keep one version of all rocketmq jars and of Netty, gRPC, protobuf and fastjson on the class path. After "Could not initialize class",
    look for the first error of that class.
  confirm: List lib, or run `mvn dependency:tree` in the application, and look for two versions of the library that has the class.
  follows: [java-modules, native-library]

- id: native-library
  impact: start
  ambiguous: true
  fragments:
    - { text: 'UnsatisfiedLinkError', origin: java }
  cause: >-
    A native library, such as RocksDB or Netty's, cannot be loaded on this system. Possible reasons are a different processor architecture,
    musl instead of glibc, or a temporary folder mounted noexec.
  remedy: >-
    Use an image or host with glibc and libstdc++ for a supported processor, and set -Djava.io.tmpdir to a folder that allows execution.
  confirm: The rest of the message names the library or symbol. Check it with `ldd`.

- id: jvm-crash
  impact: outage
  ambiguous: true
  fragments:
    - { text: 'A fatal error has been detected by the Java Runtime', origin: java }
    - text: 'a fault occurred in a'
      origin: java
      pattern: 'unsafe memory access'
  cause: >-
    The JVM crashed in native code. In a broker this is usually an access to a mapped store file on a full disk, or to one that was
    truncated or unmapped.
  remedy: >-
    Free disk space if it is short, and make sure that nothing else changes the store. Otherwise look up the crashing frame among the known
    issues of the release.
  confirm: Read "Problematic frame" and the Java frames in hs_err_pid*.log, and check `df` for the store.
  follows: [disk-has-no-space]

- id: configuration-file-missing
  impact: start
  fragments:
    - text: 'FileNotFoundException'
      origin: java
      pattern: 'FileNotFoundException: (?<file>\S+\.(?:conf|properties)) \((?!Permission)'
    - text: 'NoSuchFileException'
      origin: java
      pattern: 'NoSuchFileException: (?<file>\S+\.(?:conf|properties))\b'
    - text: 'the config file'
      class: [Configuration]
      releases: '5.3.3'
      pattern: 'the config file (?<file>\S+) (?:not exist|length is zero)'
  cause: >-
    The configuration file {file|passed with -c} does not exist or cannot be used. Docker creates a folder when the source of a mount is
    missing.
  remedy: Give -c the absolute path of an existing file. In a container, that is the path inside it.
  confirm: '`ls -l` shows a regular file at that path, where the process runs.'
  rules: [D31/missing, D31/latest]

- id: log-configuration-missing
  impact: start
  fragments:
    - text: 'FileNotFoundException'
      origin: java
      pattern: 'logback_\w+\.xml'
    - text: 'Could not open URL'
      origin: library
      pattern: 'logback_\w+\.xml'
  cause: 'The log configuration is not in $ROCKETMQ_HOME/conf: the variable points to another folder, or a mount hides conf.'
  remedy: Correct ROCKETMQ_HOME, or mount single files instead of the whole conf folder.
  confirm: '$ROCKETMQ_HOME/conf has the logback file that the message names.'

- id: permission-denied
  impact: start
  fragments:
    - { text: '(Permission denied)', origin: java }
    - { text: 'AccessDeniedException', origin: java }
    - { text: 'Read-only file system', origin: java }
  cause: >-
    The process has no permission to write a store or log file. Apache's images run as user 3000, and folders that Docker creates belong to
    root.
  remedy: "Make the user of the process the owner of the folder in the message: `chown -R 3000:3000` for Apache's images."
  confirm: '`ls -ldn` of the folder shows an owner that is not the user of the process (`id`).'
  rules: [D33/unwritable]

- id: port-in-use
  impact: start
  fragments:
    - { text: 'Address already in use', origin: java }
    - { text: 'Address in use', origin: java }
    - text: 'BindException'
      origin: java
      pattern: '地址已在使用'
  cause: >-
    A port is already in use by another process, or this process binds it twice. A broker listens on listenPort, listenPort - 2 and its HA
    port (listenPort + 1), a proxy on 8080 and 8081.
  remedy: Stop the other process, or change the port. Keep the listen ports of brokers on one host at least 10 apart.
  confirm: '`ss -ltnp` shows which process uses the port.'
  rules: [D13, D3/port]

- id: address-not-local
  impact: start
  fragments:
    - text: 'Cannot assign requested address'
      origin: java
      pattern: 'BindException|bind'
  cause: >-
    The process is configured to listen on an address that this host does not have, such as a public address behind NAT or that of another
    member.
  remedy: Use a local address in bindAddress and in this member's entry of the peer list. Only brokerIP1 may be an external address.
  confirm: '`ip addr` does not list the address.'
  rules: [D2/address, D24/address]

- id: port-out-of-range
  impact: start
  fragments:
    - text: 'port out of range'
      origin: java
      pattern: 'port out of range:\s*(?<port>-?\d+)'
  cause: '{port|The number} is not a valid port.'
  confirm: Search the configuration and the command line for the number.
  rules: [D77/port]

- id: own-host-name
  impact: start
  fragments:
    - { text: 'Failed to obtain the host name', class: [BrokerIdentity, BrokerConfig], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'java.net.InetAddress.getLocalHost()', class: [IOUtils], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'InetAddress.getLocalHost(', origin: java }
    - { text: 'Can not get local ip', class: [UtilAll], releases: '>=4.9.3 <=5.5.1' }
    - { text: 'Failed to obtain local address', class: [NetworkUtil, RemotingUtil], releases: '>=4.9.3 <=5.5.1' }
  cause: The host's own name does not resolve, or the host has no usable network address.
  remedy: Add the host name to /etc/hosts, and set brokerIP1 and brokerName explicitly.
  confirm: '`getent hosts $(hostname)` prints nothing.'

- id: namesrv-address-space
  impact: start
  fragments:
    - text: 'The Name Server Address['
      class: [BrokerStartup]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'Address\[[^\]]*:\d+\s+[;\]]'
  cause: The NameServer address has a space after a port. The broker cannot parse the port, and exits.
  remedy: Remove the space from namesrvAddr, -n or NAMESRV_ADDR. It is often at the end of the line.
  confirm: '`grep -n namesrvAddr <file> | cat -A` shows the space.'
  rules: [D23]

- id: namesrv-address-invalid
  impact: start
  fragments:
    - text: 'The Name Server Address['
      class: [BrokerStartup]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'Address\[(?<address>[^\]]*)\]'
  cause: The NameServer address {address|of the broker} is not a list of host:port separated by semicolons, so the broker exits.
  remedy: Write namesrvAddr, -n or NAMESRV_ADDR as host:9876;host:9876, in quotes on a command line.
  confirm: Look for a missing port, a comma, a space or a scheme in the address.
  rules: [D23, D6/comment, D71, D88, D74]

- id: slave-id
  impact: start
  fragments:
    - { text: 'Slave''s brokerId must be > 0', class: [BrokerStartup], releases: '>=4.9.3 <=5.5.1' }
  cause: The broker has brokerRole = SLAVE and a brokerId that is not above 0, so it exits.
  confirm: Check brokerRole and brokerId in the file passed with -c.
  rules: [D8/slave-id, D26/slave]

- id: two-modes
  impact: start
  fragments:
    - { text: 'enableControllerMode and enableDLegerCommitLog cannot both be true', class: [BrokerStartup], releases: '>=5.1.4 <=5.5.1' }
  cause: The broker has both controller mode and the DLedger commit log enabled, so it exits.
  confirm: Look for both keys in the file passed with -c.
  rules: [D16/two-modes]

- id: delay-levels
  impact: start
  fragments:
    - { text: 'parse message delay level failed', class: [DefaultMessageStore], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'parseDelayLevel exception', class: [ScheduleMessageService], releases: '>=4.9.3 <=4.9.7' }
    - { text: 'parse delay level failed', class: [ProxyConfig], releases: '5.3.3' }
  cause: messageDelayLevel cannot be parsed.
  confirm: Look for commas, double spaces or unknown units in messageDelayLevel.
  rules: [D76/unreadable]

- id: store-plugin
  impact: start
  fragments:
    - { text: 'Initialize plugin''s class', class: [MessageStoreFactory], releases: '>=4.9.3 <=5.5.1' }
  cause: The class in messageStorePlugIn cannot be loaded or fails to start. The classes of the tiered store were renamed in 5.3.0.
  remedy: Specify a class that exists in this release, and fix the error in the "Caused by" line.
  confirm: Look for the class in the jars in lib.
  rules: [D51/moved]

- id: unknown-option
  impact: start
  fragments:
    - text: 'Unrecognized option: -'
      origin: library
      pattern: 'cli\.\w+Exception'
    - { text: 'Missing required option', origin: library }
    - { text: 'Missing argument for option', origin: library }
  cause: The command line has an option that this program does not know, or lacks one that it needs.
  remedy: Compare the command with the output of -h. Settings go into the file passed with -c.
  confirm: Run the same command with -h.
  rules: [D34/option]

- id: heap-exhausted
  impact: outage
  fragments:
    - { text: 'Java heap space', origin: java }
    - { text: 'GC overhead limit exceeded', origin: java }
  cause: The Java heap is full.
  remedy: >-
    Raise -Xmx and restart. If it fills again, take a heap dump: slow consumers with large batches and very many queues or clients are
    common reasons.
  confirm: '`jstat -gcutil <pid>` shows the old generation near 100%.'

- id: direct-memory-exhausted
  impact: outage
  fragments:
    - { text: 'Direct buffer memory', origin: java }
    - { text: 'OutOfDirectMemoryError', origin: library }
    - { text: 'bytes of direct buffer memory', origin: java }
  cause: Direct memory is exhausted by network buffers for slow readers or by the pool of transientStorePoolEnable.
  remedy: Raise -XX:MaxDirectMemorySize, or lower transientStorePoolSize, and find clients that do not read their responses.
  confirm: Compare the limit in the message with transientStorePoolSize times mappedFileSizeCommitLog.

- id: thread-limit
  impact: outage
  fragments:
    - { text: 'unable to create new native thread', origin: java }
    - { text: 'unable to create native thread', origin: java }
  cause: >-
    The process has reached its thread limit. In applications, producers or consumers that are created per request and never shut down cause
    this.
  remedy: Reuse clients, or raise `ulimit -u` and the pids limit of the container.
  confirm: Compare `ls /proc/<pid>/task | wc -l` with the limits.

- id: open-files-limit
  impact: outage
  fragments:
    - { text: 'Too many open files', origin: java }
  cause: The process has reached its limit of open files. Each connection and each store file takes one.
  remedy: Raise the limit (`ulimit -n`, LimitNOFILE) to 655350 and restart. Look for clients that leak connections.
  confirm: Compare `ls /proc/<pid>/fd | wc -l` with /proc/<pid>/limits.

- id: exit-status-253
  impact: start
  vague: true
  fragments:
    - { text: 'exited with code 253', origin: script }
    - { text: 'Exited (253)', origin: script }
    - { text: 'status=253/n/a', origin: script }
    - { text: 'Exit Code:    253', origin: script }
  cause: >-
    The server failed to initialize (exit code 253). A broker does so when it cannot load or write its store; in a container, the mounted
    store or log folder usually belongs to another user.
  remedy: Read store.log. If there is none, make the mounted folders writable for the container's user (3000 in Apache's images).
  confirm: Start it once without mounted folders.
  rules: [D33/unwritable]
  follows: [permission-denied, store-not-loaded, shutdown-after-failed-start]
  see: [store.log]

- id: only-java-options
  impact: start
  vague: true
  lastResort: true
  fragments:
    - text: '-server -Xms'
      origin: script
      pattern: '(?:^|\n)-server -Xms'
  cause: >-
    The output shows the Java options of the start script, but no "boot success". If it ends there, the server exited before it could log.
    In a container, the usual reason is a mounted store or log folder that belongs to another user, or a mount that hides the conf folder.
  remedy: >-
    Make the mounted folders writable for the container's user (3000 in Apache's images). Mount broker.conf as a file, not over the
    distribution's conf folder, which also has the log configuration.
  confirm: '`docker ps -a` shows the exit code: 253 for the store, 255 for the configuration, 137 for memory.'
  rules: [D33/unwritable]
  see: [store.log]

- id: stopped-by-signal
  impact: outage
  vague: true
  transient: seen
  fragments:
    - { text: 'hook was invoked', class: [BrokerStartup, ShutdownHookThread], releases: '>=4.9.3 <=5.5.1' }
    - text: 'Try to shutdown service thread:'
      class: [ServiceThread]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '\b(?:ShutdownHook|Thread-\d+) - Try to shutdown service thread:(?:AllocateMappedFile|PullRequestHold|TransactionalMessageCheck)'
  cause: >-
    The server shut down gracefully, normally on a signal: mqshutdown (which stops all brokers of the host), kill, a container or unit that
    was stopped, or the end of the terminal session that started it.
  remedy: >-
    If it was not stopped on purpose, run it as a service, or with nohup or setsid, and check liveness probes and scripts that call
    mqshutdown.
  confirm: Compare the time with `last`, `journalctl` or `kubectl get events`.
  follows: [store-not-loaded, port-in-use, store-locked]
  asEffect: The server that could not start shut itself down.

- id: started-on-console
  impact: notice
  seenHealthy: true
  fragments:
    - text: 'The Name Server boot success'
      class: [NamesrvStartup]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?:^|\n)The Name Server'
    - text: 'boot success. serializeType='
      class: [BrokerStartup]
      releases: '>=4.9.3 <=5.5.1'
      pattern: '(?:^|\n)The broker\[[^,]*, (?<address>[^\]]*)\]'
  cause: The server started. This is its standard output, which does not show later errors.
  remedy: If clients fail, read the server's log files. Clients must be able to reach {address|the address that a broker announces}.
  confirm: '`mqadmin clusterList -n <NameServer>` lists the brokers and their addresses.'

- id: library-warning
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'Unknown channel option', origin: library }
    - { text: 'An illegal reflective access operation', origin: java }
    - { text: 'Failed to parse configuration to enable ACL', class: [AclUtils], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'acl isn''t be enabled', class: [AclUtils], releases: '>=4.9.3 <=4.9.7' }
  cause: A library or tool warns about an option that it does not use. Working installations log the same.
  remedy: No action is needed. If something fails, the reason is in another line.
  confirm: The line also appears when everything works.

- id: logger-not-configured
  impact: notice
  fragments:
    - { text: 'No appenders could be found for logger', origin: library }
    - { text: 'Please initialize the logger system properly', origin: library }
  cause: A library has no log configuration. This warning is harmless, but it can hide the real error of the command.
  remedy: No action is needed if the command works. Otherwise read the lines that follow.
  confirm: The same warning appears when the command succeeds.

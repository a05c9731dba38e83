# Simplified Chinese for runbooks and `follow`, translated by a language model. tools/base/text/language.ts has the format.
"every server in this step responds":
  "本步骤的每个服务都有响应"
"{0} reaches the commitLogMaxOffset that the master showed a moment earlier, and its dispatchBehindBytes is 0 in two runs, 10 s apart.":
  "{0} 达到了 Master 稍早显示的 commitLogMaxOffset，并且间隔 10 秒的两次查询中，它的 dispatchBehindBytes 都是 0。"
"Keep waiting while dispatchBehindBytes shrinks. Otherwise read store.log.":
  "只要 dispatchBehindBytes 还在减小，就继续等待。否则请查看 store.log。"
"Continue only if mqadmin printed no error: it exits with 0 even after one.":
  "确认 mqadmin 没有输出错误后再继续：它出错时退出码也是 0。"
"Copy users to":
  "复制用户到"
"Copy rules to":
  "复制权限规则到"
"What starts {0} after a reboot? {1} has no WantedBy in [Install], so enabling it has no effect.":
  "主机重启后由谁启动 {0}？{1} 的 [Install] 中没有 WantedBy，因此启用该单元不起作用。"
"every broker in this step has built its queues from its commit log":
  "本步骤的每个 Broker 都已根据 CommitLog 建好消费队列"
"An empty replica misses the log of a master that still has files from before controller mode and has deleted others. As the broker's user, copy the running master's epochs and commit log:":
  "如果 Master 还保留着 Controller 模式之前的文件，同时又删除过其他文件，空副本就无法同步它的 CommitLog。请以 Broker 的运行用户，复制运行中 Master 的 epoch 文件和 CommitLog："
"If find lists an existing commit log, check the host and delete nothing. If rsync reports an error or vanished files, or the master has changed, remove the copy and repeat this step. A broker never replicates a gap in its log.":
  "如果 find 列出了已有的 CommitLog，请核对主机，不要删除任何内容。如果 rsync 报错或提示文件已消失，或者 Master 已切换，请删除复制来的文件并重做本步骤。Broker 不会补齐 CommitLog 中的缺口。"
"That includes the files in {commitLog}, and {epochFile} with its .bak file. Keep symbolic links to folders.":
  "其中包括 {commitLog} 中的文件，以及 {epochFile} 和它的 .bak 文件。请保留指向目录的符号链接。"
"Users and rules are not replicated. Change none until the last step, and copy them before {name} can be elected:":
  "用户和权限规则不会自动同步。在最后一步完成前不要修改它们，并在 {name} 可能当选之前先复制过去："
"Both brokers must list the same users. The output contains their passwords:":
  "两个 Broker 列出的用户必须相同。输出中包含用户的密码："
"Copy the rules:":
  "复制权限规则："
"Both brokers must list the same rules:":
  "两个 Broker 列出的权限规则必须相同："
"Before {name} becomes master, send one message to every queue whose messages have all expired. Otherwise that queue starts again at offset 0, and loses messages.":
  "在 {name} 成为 Master 之前，向每个消息已全部过期的队列发送一条消息，否则该队列会从位点 0 重新开始并丢失消息。"
"{name} joins the SyncStateSet before it has built its queues, and as master it would refuse writes until it has. Do not restart the master or elect {name} before this step is done:":
  "{name} 在建好消费队列之前就会加入 SyncStateSet；此时若成为 Master，它会拒绝写入，直到队列建好。本步骤完成前，不要重启 Master，也不要选举 {name}："
"Do not begin yet: {0}":
  "暂勿开始：{0}"
"Do not go ahead: the rehearsal failed.":
  "请勿执行：演练失败。"
"Resolve each warning about your files or the plan.":
  "解决每一条关于你的文件或方案的警告。"
"Fix the errors that your files already have.":
  "修正文件中已有的错误。"
"A check failed through the known issue {0}.":
  "已知问题 {0} 导致一项检查失败。"
"Rehearse all steps on Apache RocketMQ.":
  "在 Apache RocketMQ 上演练全部步骤。"
"The plan is sound, as far as a dry run can tell. Before you go ahead:":
  "就 --dry-run 所能检查的范围而言，方案没有问题。开始之前："
"Do not go ahead: the steps passed, but a trial failover lost acknowledged messages.":
  "请勿执行：各步骤均已通过，但主备切换试验丢失了已确认的消息。"
"Do not go ahead: a check failed through a known issue that you have not accepted.":
  "请勿执行：有检查因已知问题而失败，而你尚未接受该问题。"
"Do not go ahead: with these files, the steps can do harm.":
  "请勿执行：使用这些文件时，这些步骤可能造成损害。"
"Go ahead: the procedure works. A failover can lose acknowledged messages, which you accepted.":
  "可以执行：流程可行。主备切换可能丢失已确认的消息，你已接受这一点。"
"This runbook has no maintenance window, and follow refuses it.":
  "本操作手册没有维护窗口，follow 也会拒绝执行它。"
"Correct the cause, which is above, and rehearse again.":
  "请排除上面列出的原因，然后重新演练。"
"follow refuses this runbook. {0}":
  "follow 拒绝执行本操作手册。{0}"
"A check has failed after step {0}.":
  "第 {0} 步之后有一项检查失败。"
"Correct the problem above, and run this command again:":
  "请解决上面的问题，然后重新运行此命令："
"follow cannot see whether these steps were done: {0}.":
  "follow 无法看到这些步骤是否已完成：{0}。"
"If you have done them, confirm that with this command. If not, run follow in a terminal.":
  "如果已经完成，请用此命令确认。否则请在终端中运行 follow。"
"The servers are rolled back, but follow could not see these entries: {0}.":
  "各服务已回滚，但 follow 无法看到这些条目是否已完成：{0}。"
"Check that you have done them.":
  "请确认你已完成这些条目。"
"Not seen: {0}.":
  "未能看到：{0}。"
"The earlier results are now in {0}.":
  "之前的结果已移至 {0}。"
"Not ready yet. Before you go ahead:":
  "尚不能执行。请先完成以下事项："
"Recovery would erase the commit log from the first message that lacks the expected property.":
  "恢复过程会从第一条缺少所需属性的消息起清除 CommitLog。"
"The broker could not load the commit log.":
  "Broker 将无法加载 CommitLog。"
"The broker would reject or misread the existing queue, index or timer files.":
  "Broker 会拒绝或错误解析现有的队列、索引或定时消息文件。"
"The broker could miss existing queues, keys, topics or consumer offsets.":
  "Broker 可能找不到现有的队列、Key、Topic 或消费位点。"
"Pending messages could be delivered wrongly, or never.":
  "待处理的消息可能被错误投递，或永远不被投递。"
"Do not begin yet: {0} would start with {1}={2} on data that was written with {3}. {4} Keep the old value, and rehearse again.":
  "暂勿开始：{0} 将以 {1}={2} 启动，而其数据是以 {3} 写入的。{4}请保留原值并重新演练。"
"minInSyncReplicas will equal the number of replicas, so the group refuses writes while any of them is down: after a failover, and during restarts, including those of this runbook. Add a replica (--goal more-replicas), or accept that.":
  "minInSyncReplicas 将等于副本数，因此任一副本停机时 Broker 组都会拒绝写入：主备切换之后如此，重启期间（包括本手册中的重启）也如此。请增加副本（--goal more-replicas），或接受这一点。"
" (and {0})":
  "（及另外 {0}）"
"this breaks the rule {0}, \"{1}\". Details: {2}":
  "不符合规则 {0}“{1}”。诊断详情（英文）：{2}"
" These steps are for {0}, because --to names no Apache release.":
  "由于 --to 没有指定 Apache 版本，以下步骤针对的是 {0}。"
"{0} A failover can lose messages unless masters wait for their slaves: --configure allAckInSyncStateSet=true has the runbook set that.":
  "{0}除非 Master 等待 Slave，否则主备切换可能丢消息：加上 --configure allAckInSyncStateSet=true，操作手册就会设置它。"
"Switchlab has no data on the known issues of {0}.":
  "Switchlab 没有 {0} 的已知问题数据。"
"Move the accounts to users and rules in the upgrade, which disables aclEnable.":
  "升级后 aclEnable 不再生效，请在升级时把账号迁移为用户和规则。"
"Every client has access today, despite aclEnable: move the accounts now (docs/reference/rehearse.md).":
  "虽然设置了 aclEnable，目前任何客户端都能访问：请立即迁移账号（docs/reference/rehearse.md）。"
"Set inSyncReplicas = 2 and totalReplicas, or a SYNC_MASTER stops waiting.":
  "请设置 inSyncReplicas = 2 和 totalReplicas，否则 SYNC_MASTER 不再等待 Slave。"
"Set {0}.":
  "请设置 {0}。"
"First set {0}, or the data may be lost: see doctor --from {1} --version {2}.":
  "请先设置 {0}，否则数据可能丢失：参见 doctor --from {1} --version {2}。"
"{0} has a security issue: {1}":
  "{0} 存在安全问题：{1}"
"{0} The runbook sets allAckInSyncStateSet=true, so that sends wait for every in-sync replica, whatever inSyncReplicas is. --configure allAckInSyncStateSet=false keeps the present rule.":
  "{0}操作手册会设置 allAckInSyncStateSet=true，此后无论 inSyncReplicas 是多少，发送都会等待所有同步副本。使用 --configure allAckInSyncStateSet=false 可保留现有规则。"
"This assumes that -Duser.home is not set in {0}. First run \"env\" in the container; if it shows that option, add it to your files and rehearse again.":
  "这里假定 {0} 中没有设置 -Duser.home。请先在容器中执行 \"env\"；如果输出中有该选项，请把它加入你的文件，然后重新演练。"
"With a slave, {0} has this issue: {1}":
  "有 Slave 时，{0} 存在此问题：{1}"
"rehearse needs --controllers.":
  "rehearse 需要 --controllers。"
"rehearse needs standalone controllers.":
  "rehearse 需要独立部署的 Controller。"
"rehearse needs a slave in each group.":
  "rehearse 要求每个组都有 Slave。"
"rehearse needs three replicas in each DLedger group.":
  "rehearse 要求每个 DLedger 组有三个副本。"
"rehearse has no plan for groups in different modes.":
  "rehearse 没有适用于各组模式不同的方案。"
"rehearse needs the files without enableControllerMode.":
  "rehearse 需要不含 enableControllerMode 的文件。"
"rehearse has no plan that moves the accounts in this upgrade.":
  "rehearse 没有在此次升级中迁移账号的方案。"
"{0} {1}":
  "{0}{1}"
"{0} still loses data when {1}: {2}":
  "{1}时，{0} 仍会丢数据：{2}"
"Compared with {0}, {1} adds {2} and removes {3}.":
  "与 {0} 相比，{1} 引入 {2}，消除 {3}。"
" ({0} with data loss)":
  "（其中 {0} 个会丢数据）"
"{0} has":
  "{0} 有"
"{0} have":
  "{0} 有"
"{0} {1} that can affect this configuration":
  "{0} {1}可能影响此配置"
", tested for {0}":
  "，已测试的模式：{0}"
"{0}, follow the procedure {1} ({2}{3}).":
  "{0}，请按修复流程 {1} 操作（{2}{3}）。"
"found in the source code, not reproduced":
  "从源码中发现，未复现"
"reproduced on {0}":
  "已在 {0} 上复现"
"observed on {0}":
  "曾在 {0} 上观察到"
"{0} ({1}).":
  "{0}（{1}）。"
"Failovers of {0} were not measured with these settings.":
  "没有用这些配置实测过 {0} 的主备切换。"
"{0} See {1}.":
  "{0}见 {1}。"
"{0} with SYNC_FLUSH and {1}: {2}":
  "{0} 采用 SYNC_FLUSH 和{1}：{2}"
"{0} (only {1} topics)":
  "{0}（仅 {1} 个 Topic）"
"Losses not measured.":
  "丢失情况未实测。"
"{0} of {1} simulated":
  "{1} 次模拟故障中有 {0} 次"
"{0} of {1} real":
  "{1} 次真实故障中有 {0} 次"
"{0} of {1} simulated and {2} of {3} real":
  "{1} 次模拟故障中有 {0} 次、{3} 次真实故障中有 {2} 次"
"Losses in 0 of {0} simulated and 0 of {1} real events.":
  "{0} 次模拟故障和 {1} 次真实故障均未丢消息。"
"Losses in {0} events.":
  "{0}丢消息。"
"Losses in {0} events, {1} with ordinary messages{2}.":
  "{0}丢消息，其中 {1} 次涉及普通消息{2}。"
" (up to {0})":
  "（单次最多 {0} 条）"
"No recovery in {0}.":
  "{0} 次未能恢复。"
"{0}, {1}":
  "{0}、{1}"
"{0}; {1}":
  "{0}；{1}"
"Costs not measured.":
  "代价未实测。"
"Rate, as a ratio":
  "吞吐量之比"
"Latency, as a ratio":
  "延迟之比"
"One flush of this disk, in ms":
  "该磁盘一次刷盘（毫秒）"
"{0} to {1}":
  "{0} 至 {1}"
"A slave that acts as master drops the timer messages that become due while no other master is reachable.":
  "代理 Master 的 Slave 在访问不到其他 Master 时，会丢弃此时到期的定时消息。"
"From 5.3.2 on, set timerEnableRetryUntilSuccess=true on every broker.":
  "从 5.3.2 起，请在每个 Broker 上设置 timerEnableRetryUntilSuccess=true。"
"A slave that acts as master can forward messages to its own dead master, and drops them when the retries run out.":
  "代理 Master 的 Slave 可能把消息转发给本组已宕机的 Master，并在重试用尽后丢弃。"
"Lower loadBalancePollNameServerInterval, which shortens the time with a stale route.":
  "调低 loadBalancePollNameServerInterval，以缩短使用过期路由的时间。"
"A restarted broker accepts messages before the controllers assign its role, and discards them if it becomes a slave.":
  "重启后的 Broker 在 Controller 分配角色之前就接收消息；如果它成为 Slave，这些消息会被丢弃。"
"a replaced master restarts":
  "被替换的 Master 重启"
"Set brokerRole=SYNC_MASTER in every broker's file. The broker then refuses sends until the controllers assign its role.":
  "在每个 Broker 的文件中设置 brokerRole=SYNC_MASTER。这样 Broker 在 Controller 分配角色之前会拒绝发送。"
"After a power loss within a minute of beginning a log file, a broker's queues can lack messages, although it counts as in sync.":
  "如果在开始写新的 CommitLog 文件后一分钟内断电，Broker 的队列可能缺少消息，却仍被视为已同步。"
"Slaves never copy consumer offsets, so after a failover, consumer groups consume many old messages again.":
  "Slave 从不同步消费位点，因此主备切换后消费者组会重复消费大量旧消息。"
"a master is replaced":
  "Master 被替换"
"When a majority of DLedger controllers loses power, they can forget the latest election or SyncStateSet change.":
  "多数 DLedger Controller 断电后，可能遗忘最近一次选举或 SyncStateSet 变更。"
"Put the controllers on separate power supplies.":
  "让各 Controller 使用相互独立的电源。"
"After several leader changes in quick succession, DLedger controllers can overwrite an election that they had committed.":
  "Leader 在短时间内多次更换后，DLedger Controller 可能覆盖已提交的选举结果。"
"A master that is cut off together with a slave delivers messages that the group later discards, and consumers then skip other messages.":
  "Master 与一个 Slave 一起被隔离时，会投递 Broker 组随后丢弃的消息，消费者因此跳过其他消息。"
"a master and one slave are cut off from the others":
  "Master 和一个 Slave 与其他节点断开"
"The offsets of a deleted consumer group reappear after a failover. A new group with the same name then skips messages.":
  "已删除的消费者组的位点会在主备切换后重新出现，同名的新消费者组因此跳过消息。"
"Check that the consumer group and its offsets are deleted on every broker in the group, including the slaves.":
  "在 Broker 组的每个 Broker（包括 Slave）上删除该消费者组及其位点。"
"A DLedger broker that is leader right after its restart can give new messages the queue offsets of old ones. They are never delivered.":
  "重启后立即成为 Leader 的 DLedger Broker 可能把旧消息的队列位点分配给新消息，这些新消息永远不会被投递。"
"After one crash, a DLedger broker hides acknowledged messages, even with SYNC_FLUSH. While it leads, consumers do not get them.":
  "DLedger Broker 只要崩溃一次，就会读不出部分已确认的消息，即使配置了 SYNC_FLUSH。它担任 Leader 期间，消费者收不到这些消息。"
"Set recheckReputOffsetFromCq=true on every broker, so that it refills its queues from the log when it starts. That does not bring back the messages of an earlier crash, and runs with it lost others in a restart.":
  "请在每个 Broker 上设置 recheckReputOffsetFromCq=true，使其启动时根据 CommitLog 补齐消费队列。这不能找回以前的崩溃已经隐藏的消息；加上此配置的运行也曾在重启时丢失其他消息。"
"A real run fails without this setting, and passes with it.":
  "真实运行已验证：不加此配置会失败，加上后通过。"
"Real runs with this setting did not show the issue, but not all of them passed.":
  "加上此配置的真实运行没有出现该问题，但并非全部通过。"
"This advice comes from the source code.":
  "此建议来自源码分析。"
"A killed DLedger leader can restart with wrong consume queues. If it leads again, some acknowledged messages cannot be read.":
  "被强制终止的 DLedger Leader 重启后 ConsumeQueue 可能出错。若它再次成为 Leader，部分已确认的消息将无法读取。"
"A DLedger broker that was killed restarts with truncated consume queues, and messages that are in its log are not delivered.":
  "被强制终止的 DLedger Broker 重启后 ConsumeQueue 被截断，CommitLog 中已有的消息不会被投递。"
"A broker that is switched from DLedger to another mode in place starts without any of its messages.":
  "从 DLedger 原地切换到其他模式的 Broker 启动后没有任何原有消息。"
"Drain the DLedger group first, or move its messages with a plan of the rehearse command. Never start a broker on that store with DLedger turned off.":
  "先排空 DLedger Broker 组，或用 rehearse 命令的方案迁移其消息。切勿在关闭 DLedger 的情况下用该存储目录启动 Broker。"
"If a new master dies before it has replicated anything and is elected again, its successor's acknowledged messages are lost.":
  "如果新 Master 尚未复制任何数据就宕机，之后又再次当选，其继任者已确认的消息会丢失。"
"If the slave of an upgraded group starts first, the old master is considered in sync although its log contains different messages.":
  "如果升级后的 Broker 组先启动 Slave，原 Master 即使 CommitLog 中的消息不同，也会被视为已同步。"
"Start the former master first.":
  "请先启动原 Master。"
"A learner can become master if it registers first or the election is unclean, and the messages that it has not replicated yet are lost.":
  "Learner 最先注册或发生 Unclean 选举时可能成为 Master，它尚未复制的消息会丢失。"
"Keep enableElectUncleanMaster=false on every controller. Start a learner only when its group has a master.":
  "在每个 Controller 上保持 enableElectUncleanMaster=false。只在 Broker 组有 Master 时启动 Learner。"
"Slaves do not copy the offsets of light message queues, so their consumers lose their progress in a failover.":
  "Slave 不同步轻量消息队列的位点，因此其消费者会在主备切换时丢失进度。"
"Turning on enableLmq on a broker that has consumers resets the offsets of every group.":
  "在已有消费者的 Broker 上开启 enableLmq 会重置所有消费者组的位点。"
"Set enableLmq only on new brokers, or stop the consumers and restore their offsets after the change.":
  "只在新 Broker 上设置 enableLmq；或者先停止消费者，修改后再恢复其位点。"
"A master that loses its last slave keeps acknowledging messages, which are lost if that slave becomes master.":
  "失去最后一个 Slave 的 Master 仍继续确认消息；如果该 Slave 成为 Master，这些消息会丢失。"
"a master is cut off from the network":
  "Master 断网"
"No setting is known to prevent the loss, so keep a way to resend recent messages. minInSyncReplicas=2 on every broker reduces it, but a pair then refuses writes after a failover until its second replica is back, and a group of three can refuse them for over a minute. Even then, sends that were waiting for a slave can be lost, and in simulations, consumers skipped messages and lost POP retries. docs/patches.md has an experimental patch for 5.5.1.":
  "目前没有已知的配置能避免这种丢失，请保留重发近期消息的手段。在每个 Broker 上设置 minInSyncReplicas=2，可以减少丢失，代价是可用性：主备切换后，两副本的 Broker 组会拒绝写入，直到第二个副本恢复；三副本的 Broker 组也可能拒绝写入一分钟以上。即使如此，已在等待 Slave 的消息仍可能丢失；在模拟的主备切换中，消费者还跳过了消息，并丢失了 POP 重试消息。5.5.1 的实验性补丁见 docs/patches.md。"
"When the master and the controller leader fail together, a new message can take the queue offset of an older one, which is never delivered.":
  "Master 和 Controller Leader 同时故障时，新消息可能占用旧消息的队列位点，旧消息永远不会被投递。"
"With SYNC_FLUSH, consumers can get messages that a crash then removes; they then skip the new messages at those offsets.":
  "使用 SYNC_FLUSH 时，消费者可能收到随后因崩溃而消失的消息，之后便会跳过这些位点上的新消息。"
"After a host crash, compare the groups' offsets with the queues' maximum offsets before producers resume.":
  "主机崩溃后，在生产者恢复发送之前，请比较各消费者组的位点与队列的最大位点。"
"The admin request QUERY_CORRECTION_OFFSET should only read offsets. But if the caller passes consumer groups to exclude, the broker deletes the offsets of those groups.":
  "管理请求 QUERY_CORRECTION_OFFSET 本应只读取位点，但如果调用方传入了要排除的消费者组，Broker 会删除这些组的位点。"
"Do not pass filter groups with that request.":
  "不要在该请求中传入要过滤的消费者组。"
"When a topic is deleted and created again, its consumer groups keep their old offsets and can miss the first messages.":
  "Topic 被删除并重建后，其消费者组仍保留旧位点，可能漏掉最初的消息。"
"Reset the offsets of its groups after you recreate a topic.":
  "重建 Topic 后，请重置其消费者组的位点。"
"A replaced master that cannot reach the controllers displaces the new master in the NameServers' routes, and receives its messages.":
  "被替换且访问不到 Controller 的 Master 会在 NameServer 的路由中顶替新 Master，并接收本应发给后者的消息。"
"a master is cut off from the controllers":
  "Master 与 Controller 断开"
"Make sure that every broker has allAckInSyncStateSet=true. Sends to the old master then fail, instead of being acknowledged and lost.":
  "请确认每个 Broker 都设置了 allAckInSyncStateSet=true。这样发往原 Master 的请求会失败，而不是先确认后丢失。"
"A message that is larger than a commit log file is acknowledged but not stored.":
  "比一个 CommitLog 文件还大的消息会得到确认，却没有被存储。"
"Keep mappedFileSizeCommitLog well above maxMessageSize, as the defaults do.":
  "像默认值那样，让 mappedFileSizeCommitLog 远大于 maxMessageSize。"
"A message that is popped with an invisible time above timerMaxDelaySec is never redelivered.":
  "POP 时不可见时间超过 timerMaxDelaySec 的消息永远不会被重新投递。"
"Keep invisible times below timerMaxDelaySec, 3 days by default.":
  "让不可见时间小于 timerMaxDelaySec（默认 3 天）。"
"Messages that a gRPC consumer received and did not acknowledge are sometimes never delivered again.":
  "gRPC 消费者收到但未确认的消息有时不会再被投递。"
"With popConsumerKVServiceEnable, a message whose invisible time is changed can be lost instead of being redelivered.":
  "开启 popConsumerKVServiceEnable 后，修改过不可见时间的消息可能丢失，而不是被重新投递。"
"Leave popConsumerKVServiceEnable at its default, false.":
  "让 popConsumerKVServiceEnable 保持默认值 false。"
"With popConsumerKVServiceEnable, messages that POP consumers have not acknowledged are not redelivered after a failover.":
  "开启 popConsumerKVServiceEnable 后，POP 消费者未确认的消息在主备切换后不会被重新投递。"
"A replica that has lost its commit log copies it again, but leaves the older messages out of its queues.":
  "丢失了 CommitLog 的副本会重新复制它，但较早的消息不会进入队列。"
"After you add, refill or rebuild a replica, send one message to every queue whose messages have all expired, and let the replica copy it before it can become master. Consumers get that message. Clients cannot send to system queues.":
  "新增、重新填充或重建副本后，向每个消息已全部过期的队列发送一条消息，并让该副本在可能成为 Master 之前复制到它。消费者会收到这条消息。客户端无法向系统队列发送消息。"
"Check the store before you start a replica, and do not start one that lacks only the commit log.":
  "不要启动存储目录中仅缺少 CommitLog 的副本。"
"While an operator elects another master, the old one can acknowledge a message that the new one lacks, or damage its own log.":
  "运维人员选举另一个 Master 期间，原 Master 可能确认新 Master 没有的消息，或损坏自己的 CommitLog。"
"Stop the producers of the group while you elect another master.":
  "选举另一个 Master 期间，请停止该 Broker 组的生产者。"
"After a clean restart, a broker omits all its unconfirmed messages from its queues, which can lose those messages or later ones.":
  "正常重启后，Broker 不会把任何未确认的消息放入队列，可能导致这些消息或之后的消息丢失。"
"After a clean restart, a master omits its first unconfirmed message from its queue, which loses that message or a later one.":
  "正常重启后，Master 不会把第一条未确认的消息放入队列，导致该消息或之后的某条消息丢失。"
"Stop a master only while its slaves are running and in sync, or have left the SyncStateSet. This was derived from the source.":
  "只在 Slave 都在运行且已同步，或都已退出 SyncStateSet 时停止 Master。此建议是根据源码推断的。"
"A master that restarts before the controllers notice acknowledges messages without its slaves, although the controllers still consider them in sync.":
  "在 Controller 察觉之前就完成重启的 Master 会不等 Slave 就确认消息，而 Controller 仍认为这些 Slave 已同步。"
"A message that a consumer sends back for a retry can be lost in a failover, even with synchronous replication.":
  "即使使用同步复制，消费者发回重试的消息也可能在主备切换中丢失。"
"After a power loss, a broker can lose its topics, groups or consumer offsets, or refuse to start.":
  "断电之后，Broker 可能丢失 Topic、消费者组或消费位点，或者拒绝启动。"
"Check that store/config is backed up to another machine every few minutes.":
  "请确认 store/config 每隔几分钟就备份到另一台机器。"
"If the slaves' logs are more than 2 GiB apart, the slave with the shorter log can become master.":
  "如果各 Slave 的 CommitLog 相差超过 2 GiB，CommitLog 较短的 Slave 可能成为 Master。"
"Set enableElectUncleanMaster=false on the controllers. Members of the SyncStateSet are never that far apart.":
  "在 Controller 上设置 enableElectUncleanMaster=false。SyncStateSet 的成员不会相差这么多。"
"With SYNC_FLUSH, a slave acknowledges messages before they are on its disk, so it can lack them after a power loss.":
  "使用 SYNC_FLUSH 时，Slave 在消息落盘之前就确认，因此断电后可能缺少这些消息。"
"A replica that lacks acknowledged messages can lead although another in-sync replica has them. That one then deletes its copy.":
  "缺少已确认消息的副本可能担任 Master，即使另一个同步副本拥有这些消息；后者随后会删除自己的副本。"
"Set both allAckInSyncStateSet=true and flushDiskType=SYNC_FLUSH, so that a restarted master has its messages.":
  "请同时设置 allAckInSyncStateSet=true 和 flushDiskType=SYNC_FLUSH，使重启后的 Master 保有其消息。"
"After a power loss of both replicas, start the former master first.":
  "两个副本都断电后，请先启动原 Master。"
"With RocksDB queues, a truncation of the log can also remove queue entries of earlier messages.":
  "使用 RocksDB 队列时，截断 CommitLog 还可能删除更早消息的队列条目。"
"A master that is replaced while it checks open transactions takes a minute to become a slave, and floods its log meanwhile.":
  "Master 在回查未决事务时被替换，需要一分钟才能变为 Slave，期间会输出大量日志。"
"A broker that has handled a transaction keeps one core busy whenever no other transaction follows, also as a slave.":
  "处理过事务的 Broker 只要没有后续事务，就会占满一个 CPU 核心，变为 Slave 后也是如此。"
"A slave of an idle group can count as in sync while its commit log is empty or incomplete, and lose the rest when it is elected.":
  "空闲 Broker 组的 Slave 在 CommitLog 为空或不完整时也可能被视为已同步，当选后其余消息就会丢失。"
"After a slave has lost its commit log, or has restarted during its first copy, do not rely on the SyncStateSet. Compare commitLogMaxOffset in mqadmin brokerStatus with the master's.":
  "Slave 丢失过 CommitLog，或在首次复制期间重启过时，不要依赖 SyncStateSet。请用 mqadmin brokerStatus 比较它和 Master 的 commitLogMaxOffset。"
"A master whose slave has a longer log acknowledges messages that the slave does not have.":
  "Slave 的 CommitLog 更长时，Master 会确认该 Slave 并没有的消息。"
"After a master has lost the end of its log, compare both stores before the slave connects.":
  "Master 丢失 CommitLog 末尾之后，请在 Slave 连接之前比较两边的存储目录。"
"A SyncStateSet change that is delayed across a master's restart is still accepted, so the master can wait for too few replicas.":
  "延迟到 Master 重启之后才到达的 SyncStateSet 变更仍会被接受，Master 等待的副本数可能因此过少。"
"After a crash has shortened the commit log, new timer messages are not delivered.":
  "崩溃使 CommitLog 变短之后，新的定时消息不会被投递。"
"A timer message whose properties are close to the 32 KiB limit is acknowledged but never delivered.":
  "属性大小接近 32 KiB 上限的定时消息会得到确认，却永远不会被投递。"
"Keep the properties of timer messages well below 32 KiB.":
  "让定时消息的属性远小于 32 KiB。"
"RocksDB timers that become due on a full disk are lost, even with timerEnableRetryUntilSuccess.":
  "磁盘写满时到期的 RocksDB 定时消息会丢失，即使设置了 timerEnableRetryUntilSuccess 也是如此。"
"A timer message can be lost if it becomes due while the master's page cache is busy, or while a new log file cannot be created.":
  "如果定时消息到期时 Master 的页缓存繁忙，或无法创建新的 CommitLog 文件，该消息可能丢失。"
"A timer message is lost if it becomes due while the master's store refuses writes for a second, as on a full disk or just after a restart.":
  "如果定时消息到期时 Master 的存储拒绝写入达一秒（例如磁盘已满或刚刚重启），该消息会丢失。"
"a master's disk is full":
  "Master 的磁盘写满"
"Set timerEnableRetryUntilSuccess=true on every broker.":
  "在每个 Broker 上设置 timerEnableRetryUntilSuccess=true。"
"Timer messages that became due more than 7 days before the broker starts are never delivered.":
  "在 Broker 启动前已到期超过 7 天的定时消息永远不会被投递。"
"Timer and delayed messages that become due while replication stalls are lost if the master then fails.":
  "复制停滞期间到期的定时消息和延迟消息，会在 Master 随后故障时丢失。"
"An open transaction is discarded when no producer of its group is connected for 15 checks.":
  "如果连续 15 次回查时都没有该组的生产者在线，未决事务会被丢弃。"
"Keep a producer of each group connected, or raise transactionCheckMax.":
  "让每个组都有生产者保持连接，或调高 transactionCheckMax。"
"A transaction with a long CHECK_IMMUNITY_TIME_IN_SECONDS can be discarded before its producer receives any check.":
  "CHECK_IMMUNITY_TIME_IN_SECONDS 很长的事务，可能在生产者收到任何回查之前就被丢弃。"
"Keep the immunity time below transactionCheckMax times transactionCheckInterval.":
  "让免回查时间小于 transactionCheckMax 与 transactionCheckInterval 的乘积。"
"A transactional message with a delay level is acknowledged, but its commit does not find it. Java clients avoid this by removing the level.":
  "带延迟级别的事务消息会得到确认，但提交时找不到它。Java 客户端会去掉延迟级别，因此不受影响。"
"Do not set a delay level on transactional messages.":
  "不要给事务消息设置延迟级别。"
"Messages that a former master has truncated reappear after a crash, and can displace acknowledged ones.":
  "原 Master 已截断的消息会在崩溃后重新出现，并可能顶替已确认的消息。"
"After a power loss, a consume queue that had just begun a file can omit one later message, although the replica counts as in sync.":
  "掉电后，刚开始写新文件的 ConsumeQueue 可能漏掉之后的一条消息，而该副本仍被视为已同步。"
"A replica that joined after all messages of a queue had expired starts that queue at offset 0 as master, and the other replicas drop the new messages.":
  "如果副本加入时某个队列的消息已全部过期，它成为 Master 后会从位点 0 重新开始该队列，其他副本会丢弃这些新消息。"
"An unacknowledged POP message is never redelivered if it becomes due while the master's store refuses writes, as just after a restart.":
  "未确认的 POP 消息如果在 Master 的存储拒绝写入时（例如刚重启后）到期，将永远不会被重新投递。"
"An empty slave cannot copy the log for a minute or more if its master was restarted while it expired log files.":
  "如果 Master 在清理过期日志文件期间重启过，空的 Slave 会有一分钟或更长时间无法复制日志。"
"A POP message that is taken while replication stalls is never redelivered if the master then fails.":
  "在复制停滞期间被 POP 取走的消息，如果 Master 随后故障，将永远不会被重新投递。"
"A replica whose commit log alone is restored from a snapshot can keep messages that a failover had removed, and still counts as in sync.":
  "如果只从快照恢复副本的 CommitLog，它可能保留主备切换已删除的消息，却仍被视为已同步。"
"Set allAckInSyncStateSet=true on every broker.":
  "在每个 Broker 上设置 allAckInSyncStateSet=true。"
"With allAckInSyncStateSet=false, consumers can skip messages that were acknowledged after a failover.":
  "当 allAckInSyncStateSet=false 时，消费者可能跳过主备切换之后才确认的消息。"
"Consume queue entries of truncated messages reappear after a restart, and hide acknowledged messages of the next master.":
  "已截断消息的 ConsumeQueue 条目会在重启后重新出现，遮住下一任 Master 已确认的消息。"
"A replaced master that truncates its log leaves out of its queues the messages that it keeps but had not confirmed. If it becomes master again, they are not delivered.":
  "被替换的 Master 截断 CommitLog 时，不会把保留下来但尚未确认的消息放入队列。如果它再次成为 Master，这些消息不会被投递。"
"A slave that has just caught up can be elected without the latest acknowledged messages.":
  "刚追上进度的 Slave 可能在缺少最新已确认消息的情况下当选。"
"For a pair, set minInSyncReplicas=2 and allAckInSyncStateSet=true; a group of two brokers then refuses writes after a failover until its second replica is back, so upgrade to a fixed release. A master that believes it has no slave refuses sends.":
  "对于双副本，请设置 minInSyncReplicas=2 和 allAckInSyncStateSet=true；但这样的 Broker 组在主备切换后会拒绝写入，直到第二个副本恢复，因此请升级到已修复的版本。认为自己没有 Slave 的 Master 会拒绝发送。"
"With SYNC_FLUSH, a master in controller mode can deliver messages that a power loss then removes; consumers then skip the new messages at those offsets.":
  "使用 SYNC_FLUSH 时，Controller 模式的 Master 可能投递随后因断电而消失的消息；消费者之后会跳过这些位点上的新消息。"
"A master that is replaced and soon elected again can acknowledge messages that were truncated meanwhile.":
  "被替换后很快再次当选的 Master 可能确认其间已被截断的消息。"
"After you have elected another master, wait longer than slaveTimeout (3 seconds by default) before you elect the old one again.":
  "选举另一个 Master 之后，等待超过 slaveTimeout（默认 3 秒）再选回原 Master。"
"With transientStorePoolEnable, a master acknowledges messages but delivers none of them, and loses them when it stops.":
  "开启 transientStorePoolEnable 后，Master 确认消息却不投递，并在停止时丢失它们。"
"Set transientStorePoolEnable=false.":
  "请设置 transientStorePoolEnable=false。"
"With forceVerifyPropCRC, recovery truncates the log at an intact message whose checksum is 0.":
  "开启 forceVerifyPropCRC 后，恢复过程会在校验和为 0 的完好消息处截断 CommitLog。"
"Accounts keep working after their ACL file is emptied, until the broker restarts.":
  "ACL 文件被清空后，其中的账号仍然有效，直到 Broker 重启。"
"A broker that is upgraded with aclEnable=true silently accepts all clients.":
  "带着 aclEnable=true 升级的 Broker 会接受所有客户端，且没有任何提示。"
"A producer can make the broker create folders outside its store (CVE-2019-17572).":
  "生产者可以让 Broker 在存储目录之外创建目录（CVE-2019-17572）。"
"Anyone who can reach the broker's port can run commands on its host (CVE-2023-33246).":
  "任何能访问 Broker 端口的人都能在其主机上执行命令（CVE-2023-33246）。"
"Anyone who can reach the NameServer's port can run commands on its host (CVE-2023-37582).":
  "任何能访问 NameServer 端口的人都能在其主机上执行命令（CVE-2023-37582）。"
"Users who are not administrators can read information that is restricted to administrators, even with aclEnable (CVE-2024-23321).":
  "即使开启了 aclEnable，非管理员用户也能读取仅限管理员的信息（CVE-2024-23321）。"
"A proxy with enableACL=true accepts gRPC clients without a valid account.":
  "设置了 enableACL=true 的 Proxy 会接受没有有效账号的 gRPC 客户端。"
"After a failover, a consumer group can read a topic again that an operator had forbidden it to read.":
  "主备切换后，消费者组又能读取运维人员已禁止它读取的 Topic。"
"Allowing a consumer group to read one forbidden topic again allows it to read all of them.":
  "对消费者组解禁一个 Topic，会同时解禁它被禁止读取的所有 Topic。"
"When two access rules match, the broader one can win, so a user can access a topic that the narrower rule denies.":
  "两条权限规则同时匹配时，范围更宽的可能生效，用户因此能访问被更具体的规则禁止的 Topic。"
"After a crash, or a clean restart of a busy slave, a message can lack its tag and properties, so that its consumers never get it.":
  "崩溃或正常重启繁忙的 Slave 之后，某条消息可能缺少 Tag 和属性，导致其消费者永远收不到它。"
"Before you stop a slave, stop the writes to its group and let it catch up. That does not help against a crash.":
  "停止 Slave 之前，先停止向该 Broker 组写入，并等它追平。这对崩溃无效。"
"A message whose sysFlag claims IPv6 addresses but that is sent over IPv4 is acknowledged and cannot be read.":
  "sysFlag 声明为 IPv6 地址、实际却通过 IPv4 发送的消息会得到确认，但无法读取。"
"If a slave is elected just as it joins the SyncStateSet, a queue offset can hold a different message than the one that consumers received before.":
  "如果 Slave 恰好在加入 SyncStateSet 时当选，同一队列位点上的消息可能与消费者之前收到的不同。"
"A running slave that is made master with updateBrokerConfig gives new messages the queue offsets of old ones.":
  "用 updateBrokerConfig 把运行中的 Slave 改为 Master 后，它会把旧消息的队列位点分配给新消息。"
"When a master is elected again under traffic, new messages can get the queue offsets of earlier ones.":
  "Master 在有流量时再次当选，新消息可能得到较早消息的队列位点。"
"A transactional message that is committed after a check is delivered with its flag set to 0.":
  "回查之后才提交的事务消息，投递时 flag 会变成 0。"
"After a failover, a queue can hide new messages because it keeps an outdated minimum offset.":
  "主备切换后，队列可能因保留了过期的最小位点而使新消息不可见。"
"With aclEnable, a broker refuses its replicas even if they are on the allow list, so they get no topics, groups or offsets.":
  "开启 aclEnable 后，即使其他副本在白名单中，Broker 也会拒绝它们，导致它们同步不到 Topic、消费者组和消费位点。"
"A slave that acts as master fails to forward timer messages to other groups, or forwards them twice.":
  "代理 Master 的 Slave 无法把定时消息转发给其他 Broker 组，或者会转发两次。"
"A broker exits at start if its file sets an authentication strategy but no authorization strategy.":
  "如果配置文件设置了认证策略却没有设置授权策略，Broker 会在启动时退出。"
"Remove authenticationStrategy from the file (the default is the same), or set both strategies.":
  "从文件中删除 authenticationStrategy（默认值相同），或同时设置两种策略。"
"A running master that is removed with mqadmin cleanBrokerMetadata stays master, and its SyncStateSet can no longer change.":
  "用 mqadmin cleanBrokerMetadata 移除运行中的 Master 后，它仍是 Master，且其 SyncStateSet 无法再变更。"
"Elect another master before you remove the broker.":
  "移除该 Broker 之前，先选举另一个 Master。"
"With compressedRegister, a broker prints \"boot success\" but is missing from the routes.":
  "开启 compressedRegister 后，Broker 会输出 \"boot success\"，却不在路由中。"
"Remove compressedRegister from the file before the broker starts on 5.x.":
  "在 Broker 以 5.x 启动之前，从文件中删除 compressedRegister。"
"A broker in controller mode does not start.":
  "Controller 模式的 Broker 无法启动。"
"After its connection attempts have hung for a minute or two, a broker sends no more heartbeats until it restarts.":
  "连接尝试挂起一两分钟后，Broker 不再发送心跳，直到重启。"
"Restart a broker that the controllers still consider dead after the network has recovered.":
  "网络恢复后，重启仍被 Controller 判为宕机的 Broker。"
"On Java 9 and later, a DLedger broker never deletes old messages, and stops accepting new ones when its disk is full.":
  "在 Java 9 及更高版本上，DLedger Broker 从不删除旧消息，磁盘写满后便不再接收新消息。"
"Use Java 8, or put --add-opens=java.base/java.nio=ALL-UNNAMED and --add-opens=java.base/jdk.internal.ref=ALL-UNNAMED into JAVA_OPT_EXT. With the fix, Java 17 still needs --add-exports=java.base/sun.nio.ch=ALL-UNNAMED.":
  "请使用 Java 8，或在 JAVA_OPT_EXT 中加入 --add-opens=java.base/java.nio=ALL-UNNAMED 和 --add-opens=java.base/jdk.internal.ref=ALL-UNNAMED。修复后的版本在 Java 17 上仍需要 --add-exports=java.base/sun.nio.ch=ALL-UNNAMED。"
"A DLedger broker acknowledges timer messages, but never delivers them.":
  "DLedger Broker 会确认定时消息，但永远不会投递。"
"a timer message is sent":
  "发送定时消息"
"After a power loss, the consume queues of a DLedger broker can lack their last messages.":
  "断电后，DLedger Broker 的消费队列可能缺少最后的消息。"
"A DLedger broker exits at start with an ArrayIndexOutOfBoundsException when a host in dLegerPeers contains a dash.":
  "dLegerPeers 中的主机名含有连字符时，DLedger Broker 会在启动时因 ArrayIndexOutOfBoundsException 退出。"
"Use IP addresses or host names without dashes.":
  "请使用 IP 地址或不含连字符的主机名。"
"After an election, the topics of a DLedger group can stay read-only, so producers cannot send to them.":
  "选举之后，DLedger Broker 组的 Topic 可能一直只读，生产者无法发送。"
"mqadmin electMaster with broker id -1 removes a healthy master.":
  "以 -1 作为 Broker ID 执行 mqadmin electMaster 会撤掉正常的 Master。"
"Specify an existing broker id.":
  "请指定已存在的 Broker ID。"
"After a crash, a broker can refuse to start because its epoch file is empty.":
  "崩溃之后，Broker 可能因 epoch 文件为空而拒绝启动。"
"Check that epochFileCheckpoint.bak is intact (beside storePathEpochFile, by default in the store).":
  "确认 epochFileCheckpoint.bak 完好（它与 storePathEpochFile 在同一目录，默认在存储目录中）。"
"After a crash, a broker can refuse to start, because its last commit log file has length 0.":
  "崩溃之后，Broker 可能因最后一个 CommitLog 文件长度为 0 而拒绝启动。"
"Check that the last file in store/commitlog has length 0.":
  "确认 store/commitlog 中最后一个文件的长度为 0。"
"After a crash, a broker can refuse to start because the last file of a consume queue is empty.":
  "崩溃之后，Broker 可能因某个 ConsumeQueue 的最后一个文件为空而拒绝启动。"
"After one OutOfMemoryError in its dispatcher, a broker acknowledges messages but delivers none until it restarts.":
  "分发线程发生一次 OutOfMemoryError 后，Broker 仍确认消息却不再投递，直到重启。"
"Alert on a growing dispatchBehindBytes, and restart that broker. It then dispatches the waiting messages.":
  "对持续增长的 dispatchBehindBytes 设置告警，并重启该 Broker。重启后它会分发积压的消息。"
"A group's first election accepts any broker id, so a typo in mqadmin electMaster can leave it without a master.":
  "Broker 组的首次选举接受任意 Broker ID，因此 mqadmin electMaster 中的笔误可能使它没有 Master。"
"Let the brokers of a new group request their first election.":
  "让新 Broker 组的 Broker 自行发起首次选举。"
"Consumers behind a proxy receive no messages when authorization is enabled on the brokers, and no error is logged.":
  "Broker 开启授权后，经 Proxy 接入的消费者收不到消息，日志中也没有错误。"
"Authenticate and authorize clients in the proxy, and block their access to the brokers' ports. You can then set authorizationEnabled=false on the brokers.":
  "在 Proxy 中对客户端进行认证和授权，并禁止客户端访问 Broker 的端口。之后即可在 Broker 上设置 authorizationEnabled=false。"
"Health probes of the HA port leak memory on the master, which runs out of memory after days or weeks.":
  "对 HA 端口的健康探测会使 Master 内存泄漏，数天或数周后内存耗尽。"
"Probe listenPort instead of the HA port.":
  "请探测 listenPort，而不是 HA 端口。"
"With jRaft controllers, an election that failed is not repeated, and the group stays without a master.":
  "使用 jRaft Controller 时，失败的选举不会重试，Broker 组会一直没有 Master。"
"Use DLedger controllers, which are the default.":
  "请使用默认的 DLedger Controller。"
"With jRaft controllers, a master that hangs but keeps its connections is never replaced.":
  "使用 jRaft Controller 时，挂起但仍保持连接的 Master 永远不会被替换。"
"A slave that was behind when its group switched to controller mode never gets in sync, so the group cannot fail over.":
  "切换到 Controller 模式时落后的 Slave 永远无法同步，Broker 组因此无法主备切换。"
"Let all slaves catch up before you stop the group for the upgrade.":
  "为升级而停止 Broker 组之前，先让所有 Slave 追上进度。"
"A slave that was offline or hung for a long time never gets back in sync, because its master has deleted messages that it still needs.":
  "长时间离线或挂起的 Slave 再也无法同步，因为 Master 已删除了它仍需要的消息。"
"Keep fileReservedTime (72 hours by default) longer than any slave outage, and keep disk usage below diskMaxUsedSpaceRatio.":
  "让 fileReservedTime（默认 72 小时）长于 Slave 可能的停机时间，并让磁盘使用率低于 diskMaxUsedSpaceRatio。"
"A broker that restarts with a different address is treated as a new broker, so a group whose last master changed its address stays offline.":
  "换了地址重启的 Broker 会被当作新 Broker，因此最后一任 Master 地址变化的 Broker 组会一直离线。"
"Give every broker an address that does not change (brokerIP1 and listenPort).":
  "为每个 Broker 指定固定的地址（brokerIP1 和 listenPort）。"
"With forceRegister=false, a NameServer that missed one topic change and received the next keeps incomplete routes.":
  "forceRegister=false 时，漏掉一次 Topic 变更却收到下一次变更的 NameServer 会一直保留不完整的路由。"
"Leave forceRegister at its default, true.":
  "让 forceRegister 保持默认值 true。"
"A NameServer cannot read the registration of a 4.x broker with compressedRegister, so that broker is missing from the routes.":
  "NameServer 无法解析开启了 compressedRegister 的 4.x Broker 的注册请求，该 Broker 因此不在路由中。"
"Remove compressedRegister from the brokers' files before you upgrade the NameServers.":
  "升级 NameServer 之前，从 Broker 的文件中删除 compressedRegister。"
"A NameServer that waits for brokers at startup permanently refuses all route requests, so clients find no brokers.":
  "启动时等待 Broker 的 NameServer 会永久拒绝所有路由请求，客户端因此找不到 Broker。"
"Leave needWaitForService at its default, false.":
  "让 needWaitForService 保持默认值 false。"
"When a master and the controller leader fail together, that master is not replaced and the group waits for it to return.":
  "Master 和 Controller Leader 同时故障时，该 Master 不会被替换，Broker 组只能等它恢复。"
"After a failover, messages of a topic that was created seconds before cannot be read until the topic is created again.":
  "主备切换后，几秒前刚创建的 Topic 中的消息无法读取，直到重新创建该 Topic。"
"Wait 15 seconds after you create a topic before you send to it, or longer if a slave restarts meanwhile. After a failover, create a missing topic again; its messages are preserved.":
  "创建 Topic 后等待 15 秒再发送；如果其间有 Slave 重启，则要等更久。主备切换后请重新创建缺失的 Topic；其中的消息仍在。"
"A new broker cannot join a group if the id that the controllers offer is already in use.":
  "如果 Controller 提供的 ID 已被占用，新 Broker 就无法加入 Broker 组。"
"A broker that serves gRPC consumers keeps delivery records forever, and eventually runs out of memory.":
  "为 gRPC 消费者服务的 Broker 会永久保留投递记录，最终内存耗尽。"
"A proxy exits at start if its file sets metricsExporterType.":
  "如果配置文件设置了 metricsExporterType，Proxy 会在启动时退出。"
"Remove the line and run without metrics.":
  "删除该行，不启用指标。"
"If a busy master is elected again, a slave can stop replicating, and sends that wait for it time out.":
  "繁忙的 Master 再次当选后，Slave 可能停止复制，等待该 Slave 的发送会超时。"
"Restart the slave that logs NegativeArraySizeException.":
  "重启日志中出现 NegativeArraySizeException 的 Slave。"
"Days after a master is elected twice in a row, its slaves can permanently stop replicating.":
  "同一 Master 连续两次当选的几天之后，其 Slave 可能永久停止复制。"
"Restart the slaves soon after such an election, one at a time. They then replicate in the new epoch.":
  "发生这种选举后，请尽快逐个重启 Slave，它们就会在新的 epoch 中复制。"
"A broker that starts can be told to follow a dead master, and the group stays without a master.":
  "正在启动的 Broker 可能被要求跟随已宕机的 Master，Broker 组因此一直没有 Master。"
"Start the former master.":
  "请启动原 Master。"
"A producer that reconnects before the broker has closed its old connection gets no more replies to its requests.":
  "在 Broker 关闭旧连接之前就重连的生产者，再也收不到请求的应答。"
"Restart a producer whose request() calls time out after a network fault. Ordinary sends are not affected.":
  "网络故障后，请重启 request() 调用超时的生产者。普通发送不受影响。"
"After a master has restarted within its epoch, a slave can be unable to replicate again.":
  "Master 在同一个 epoch 内重启后，Slave 可能再也无法复制。"
"With RocksDB and more than 2,000 topics or consumer groups, slaves lack some of them.":
  "使用 RocksDB 且 Topic 或消费者组超过 2,000 个时，Slave 会缺少其中一部分。"
"With RocksDB, a former slave that restarts as master has lost the topics and consumer groups that it had copied.":
  "使用 RocksDB 时，原 Slave 作为 Master 重启后，会丢失之前同步来的 Topic 和消费者组。"
"Create the topics and consumer groups again on a new master before it restarts.":
  "在新 Master 重启之前，在它上面重新创建 Topic 和消费者组。"
"After a broker restart, a consumer with useHeartbeatV2 may not send its subscriptions again, and its pulls are refused.":
  "Broker 重启后，开启了 useHeartbeatV2 的消费者可能不再发送订阅关系，其拉取请求因此被拒绝。"
"Leave useHeartbeatV2 off in the clients.":
  "不要在客户端开启 useHeartbeatV2。"
"The master stops checking whether its slaves are in sync, so a lost slave can block sends until it returns.":
  "Master 不再检查 Slave 是否同步，因此失联的 Slave 可能一直阻塞发送，直到它恢复。"
"After an election, a slave can stay connected to the former master for days, and is never in sync with the new one.":
  "选举之后，Slave 可能连续数天仍连着原 Master，始终不与新 Master 同步。"
"Run getSyncStateSet after each election, and restart any slave that is not in the set.":
  "每次选举后运行 getSyncStateSet，并重启不在集合中的 Slave。"
"A master whose disk has stalled is not replaced, although it can acknowledge no message.":
  "磁盘卡住的 Master 虽然无法确认任何消息，却不会被替换。"
"Monitor FLUSH_DISK_TIMEOUT, and stop the master or run mqadmin electMaster.":
  "请监控 FLUSH_DISK_TIMEOUT，并停止该 Master 或运行 mqadmin electMaster。"
"A DLedger broker that starts with brokerRole=SLAVE and transientStorePoolEnable refuses every send once it is the leader.":
  "以 brokerRole=SLAVE 启动并开启 transientStorePoolEnable 的 DLedger Broker，成为 Leader 后会拒绝所有发送。"
"Remove brokerRole, which DLedger assigns itself, or set transientStorePoolEnable=false.":
  "请删除 brokerRole（角色由 DLedger 自行分配），或设置 transientStorePoolEnable=false。"
"With transientStorePoolEnable in controller mode, a new master is very slow or refuses all sends as busy.":
  "在 Controller 模式下开启 transientStorePoolEnable 后，新 Master 会非常慢，或以繁忙为由拒绝所有发送。"
"A former master that has truncated a timer message can stop delivering timer messages when it is elected again.":
  "截断过定时消息的原 Master 再次当选后，可能停止投递定时消息。"
"Set timerSkipUnknownError=true, so that the timer skips the entry. It then also skips a valid message after any other unexpected error.":
  "设置 timerSkipUnknownError=true，让定时器跳过该条目。但此后发生任何其他意外错误时，它也会跳过有效的消息。"
"The whole broker process can crash when a topic is deleted while messages for it arrive.":
  "在仍有消息写入时删除 Topic，可能使整个 Broker 进程崩溃。"
"Check that the producers of a topic have stopped before you delete it.":
  "删除 Topic 之前，先停止它的生产者。"
"As soon as one topic has a message type, slaves lose topics and consumer groups, and a failover makes the loss permanent.":
  "只要有一个 Topic 设置了消息类型，Slave 就会丢失 Topic 和消费者组，主备切换后这种丢失将是永久的。"
"Compare topics.json on master and slave before any failover, and back up store/config. Avoid attributes such as message.type, which Apache's Dashboard always sets. By default, a Proxy then refuses ordered, timer and transactional messages.":
  "备份 store/config，并在主备切换前比较 Master 和 Slave 的 topics.json。不要使用 message.type 等属性（Apache 的 Dashboard 总会设置它）。默认情况下，Proxy 随后会拒绝顺序、定时和事务消息。"
"A long-running broker does not start after the upgrade, because a counter in its files exceeds 2,147,483,647.":
  "长期运行的 Broker 升级后无法启动，因为其文件中的一个计数器超过了 2,147,483,647。"
"Skip 5.4.0: start the broker on its former release, or on 5.5.0 or later.":
  "请跳过 5.4.0：用原来的版本，或 5.5.0 及之后的版本启动该 Broker。"
"A disk that turns read-only can crash the broker process.":
  "磁盘变为只读可能使 Broker 进程崩溃。"
"When a broker's clock is set forward by a minute, two ordered consumers can get the same queue.":
  "Broker 的时钟被调快一分钟后，两个顺序消费者可能拿到同一个队列。"
"A transactional message is delivered twice if its broker crashes during the commit.":
  "如果 Broker 在提交事务时崩溃，事务消息会投递两次。"
"A broker that needs more than 10 seconds to load its store delivers all delayed messages again, including those from past days.":
  "加载存储超过 10 秒的 Broker 会重新投递所有延迟消息，包括几天前的。"
"After a failover, producers receive checks for transactions that have already ended, and a second commit delivers the message twice.":
  "主备切换后，生产者会收到已结束事务的回查，再次提交会使消息投递两次。"
"A POP acknowledgement that was not stored or replicated is reported as successful, and the message is delivered again.":
  "未能存储或复制的 POP 确认也会报告成功，消息随后被再次投递。"
"While a slave hangs, producers can receive checks for transactions that have just ended, and a second commit delivers the message twice.":
  "Slave 挂起期间，生产者可能收到刚结束的事务的回查，再次提交会使消息被投递两次。"
"While a slave hangs, POP consumers can receive messages again that they have acknowledged or made invisible.":
  "Slave 挂起期间，POP 消费者可能再次收到已确认或已设为不可见的消息。"
"After a failover, POP consumers receive the messages of the last 10 seconds again, even acknowledged ones.":
  "主备切换后，POP 消费者会再次收到最后 10 秒的消息，包括已确认的。"
"After a failover, an ordered POP consumer can get messages that another consumer is still processing.":
  "主备切换后，顺序 POP 消费者可能收到另一个消费者仍在处理的消息。"
"Timer messages that were recalled under 5.3.2 to 5.3.4 are delivered after an upgrade.":
  "在 5.3.2 至 5.3.4 上撤回的定时消息会在升级后被投递。"
"A lagging slave rewinds the copied progress of delayed messages, and can deliver them again if it becomes master.":
  "落后的 Slave 会回退同步来的延迟消息进度，成为 Master 后可能再次投递这些消息。"
"After a failover, the timer messages of the last seconds are delivered again, and recalled ones can also be delivered.":
  "主备切换后，最后几秒的定时消息会被再次投递，已撤回的也可能被投递。"
"A transactional message is delivered twice if its producer's commit races with a check.":
  "如果生产者的提交与回查同时发生，事务消息会投递两次。"
"With a disappearTimeAfterStart of 2 minutes or more, a restarted broker drops out of the routes until that time has passed.":
  "disappearTimeAfterStart 为 2 分钟或更长时，重启后的 Broker 会从路由中消失，直到这段时间结束。"
"When a controller's clock is set forward, it considers healthy brokers dead and elects new masters.":
  "Controller 的时钟被调快后，它会把正常的 Broker 判为宕机并选举新的 Master。"
"A controller considers a broker dead when the connection of its first heartbeat closes, even if it already uses a newer one.":
  "Broker 首次心跳所用的连接关闭后，Controller 就判定它已宕机，即使它已在使用新连接。"
"After a fault of a NameServer, a slave can stop copying consumer offsets for a while, so a failover repeats more messages.":
  "NameServer 故障后，Slave 可能暂时停止同步消费位点，此时发生主备切换会导致更多消息被重复消费。"
"About two minutes after a network fault has ended, the controller can replace a healthy master.":
  "网络故障结束约两分钟后，Controller 可能替换掉正常的 Master。"
"A broker that starts while its group has no master can be refused as master, and does not retry until 5 seconds later.":
  "在 Broker 组没有 Master 时启动的 Broker 可能竞选被拒，5 秒后才会重试。"
"After one failed DNS lookup of controllerAddr, a broker has no controllers for two minutes and is considered dead.":
  "controllerAddr 的 DNS 解析失败一次后，Broker 会在两分钟内找不到 Controller，并被判为宕机。"
"When a replaced master is stopped, NameServers drop the new master from the routes until it registers again.":
  "停止被替换的 Master 时，NameServer 会把新 Master 从路由中移除，直到它再次注册。"
"After a controller was briefly unreachable, a broker sends it no heartbeats until the next scan, so that controller can consider the broker dead.":
  "Controller 短暂不可达之后，Broker 在下次扫描前不再向它发送心跳，该 Controller 可能因此判定 Broker 已宕机。"
"While one controller is unreachable, heartbeats to the others are late, and a healthy master can be replaced.":
  "一个 Controller 不可达时，发往其他 Controller 的心跳会延迟，正常的 Master 可能被替换。"
"After one unexpected failure while it writes a message, a broker refuses all messages for almost three hours.":
  "写消息时发生一次意外故障后，Broker 会在近三小时内拒绝所有消息。"
"A slave that is promoted in the middle of a report can send the old master's replication thread into an endless loop.":
  "在上报位点的中途被提升的 Slave 可能使原 Master 的复制线程陷入死循环。"
"When a master reconnects to the controllers, its SyncStateSet changes dozens of times within seconds, each time leaving out one of the slaves.":
  "Master 重新连上 Controller 时，其 SyncStateSet 会在几秒内变更数十次，每次都漏掉一个 Slave。"
"While one NameServer does not respond, a new master can register up to 24 s late with the others, and clients cannot write until then.":
  "一个 NameServer 无响应时，新 Master 向其他 NameServer 的注册最多可能延迟 24 秒，在此之前客户端无法写入。"
"When a slave hangs, sends can stall for 20 seconds, however short haMaxTimeSlaveNotCatchup is.":
  "Slave 挂起时，无论 haMaxTimeSlaveNotCatchup 多短，发送都可能停顿 20 秒。"
"After a failover, the old master can take more than a minute to get back in sync.":
  "主备切换后，原 Master 可能需要一分钟以上才能重新同步。"
"A slave has no topics for a moment each time it copies changed topics, and refuses reads meanwhile.":
  "Slave 每次同步变更的 Topic 时都会短暂地没有任何 Topic，其间拒绝读取。"
"When two slaves are lost at the same moment, one of them is still considered in sync, and sends wait for it longer.":
  "两个 Slave 同时失联时，其中一个仍被视为已同步，发送会等待更久。"
"Slaves delete and recreate all topics every few seconds, so a pair can lose topics for good if both brokers crash.":
  "Slave 每隔几秒就删除并重建所有 Topic，因此两个 Broker 都崩溃时可能永久丢失 Topic。"
"A send that waits for two slaves can take a second longer than replication does.":
  "等待两个 Slave 的发送可能比复制本身多耗时一秒。"
"The controllers' metric active_broker_num is too low by one for every group.":
  "Controller 的指标 active_broker_num 对每个 Broker 组都少算一个。"
"Every closed HA connection leaks a thread on the master.":
  "每关闭一个 HA 连接，Master 就泄漏一个线程。"
"The controllers' role metric does not have the documented values: a leader does not show 3.":
  "Controller 的角色指标与文档不符：Leader 不显示为 3。"
"The dead letter metric attributes messages of ordered consumers to a producer group and the retry topic.":
  "死信指标把顺序消费者的消息记到生产者组和重试 Topic 名下。"
"After a DLedger broker is killed, its older messages cannot be found by key or id.":
  "DLedger Broker 被强制终止后，较早的消息无法按 Key 或 ID 查到。"
"jRaft controllers fail to compare two brokers that are identified only by name; this has no known effect on a cluster.":
  "jRaft Controller 无法比较仅以名称标识的两个 Broker；目前未发现这对集群有影响。"
"After a broker is killed, messages older than its last commit log files cannot be found by key.":
  "Broker 被强制终止后，早于最后几个 CommitLog 文件的消息无法按 Key 查到。"
"After a replica has truncated its log, the messages that replace the truncated ones cannot be found by key on that replica.":
  "副本截断 CommitLog 之后，写在被截断位置上的新消息无法在该副本上按 Key 查到。"
"mqadmin consumerProgress lists no queues for a group of light message queues.":
  "对于轻量消息队列的消费者组，mqadmin consumerProgress 不列出任何队列。"
"The admin request CLONE_GROUP_OFFSET without a topic reports success and copies no offsets.":
  "不带 Topic 的管理请求 CLONE_GROUP_OFFSET 会报告成功，却不复制任何位点。"
"The lag latency of a POP group's retry topic is minus 292 million years until a message is retried.":
  "在有消息重试之前，POP 消费者组的重试 Topic 的堆积延迟显示为负 2.92 亿年。"
"rocketmq_pop_revive_lag_milliseconds is a number of messages, not a time.":
  "rocketmq_pop_revive_lag_milliseconds 是消息条数，而不是时间。"
"During an upgrade, an upgraded slave logs an error whenever it copies topics from an older master.":
  "升级期间，已升级的 Slave 每次从旧版本的 Master 同步 Topic 都会记录一条错误。"
"For a time before the first message of a static topic's queue, the broker returns offset 0 even if the queue starts later.":
  "查询早于静态 Topic 队列第一条消息的时间时，即使队列从更后的位点开始，Broker 也返回位点 0。"
"In DLedger mode, a consumer group that is reset to a point in time can skip messages that were sent concurrently.":
  "在 DLedger 模式下，重置到某个时间点的消费者组可能跳过并发发送的消息。"
"A slave that truncates its log keeps the epochs of the deleted part, and cannot record its master's epoch.":
  "Slave 截断日志后仍保留已删除部分的 epoch，因而无法记录其 Master 的 epoch。"
"A consumer group that is reset to a point in time can skip messages that were stored in that same millisecond.":
  "重置到某个时间点的消费者组可能跳过同一毫秒内存储的消息。"
"A timer message whose delay overflows 64 bits is delivered immediately instead of being refused.":
  "延迟时间溢出 64 位的定时消息会被立即投递，而不是被拒绝。"
"rocketmq_timer_dequeue_latency_milliseconds is in seconds.":
  "rocketmq_timer_dequeue_latency_milliseconds 的单位是秒。"
"mqadmin topicList -c and statsAll list a topic's name as a consumer group, and omit online groups that have no offset.":
  "mqadmin topicList -c 和 statsAll 会把 Topic 名列为消费者组，并漏掉没有位点的在线消费者组。"
"Controllers are listed with addresses that brokers and other controllers can reach":
  "Controller 列表中的地址能被 Broker 和其他 Controller 访问"
"Controllers in a group share one group name and one peer list, which includes each of them":
  "同组 Controller 使用相同的组名和成员列表，且列表包含每个成员"
"An embedded controller has its own port, and is in its own peer list":
  "内嵌 Controller 有独立的端口，并在自己的成员列表中"
"controllerAddr lists every controller, separated by semicolons":
  "controllerAddr 列出所有 Controller，以分号分隔"
"A host name in controllerAddr for several controllers needs fetchControllerAddrByDnsLookup=true":
  "controllerAddr 用一个主机名代表多个 Controller 时，需要 fetchControllerAddrByDnsLookup=true"
"Unknown keys and invalid values (RocketMQ ignores both without a message)":
  "没有未知的配置项和无效的值（RocketMQ 会静默忽略两者）"
"Controller-mode settings are complete and consistent":
  "Controller 模式的配置完整且一致"
"brokerRole and brokerId match the broker's mode":
  "brokerRole 和 brokerId 与 Broker 的模式相符"
"A broker keeps the brokerName and brokerClusterName that its store was registered with":
  "Broker 沿用其存储目录注册时的 brokerName 和 brokerClusterName"
"Each store, address and brokerIdentity belongs to one broker":
  "每个存储目录、地址和 brokerIdentity 只属于一个 Broker"
"Epoch files are consistent with the controllers and with the other replicas":
  "epoch 文件与 Controller 及其他副本一致"
"Slaves, controllers and clients can reach the addresses that a broker announces":
  "Slave、Controller 和客户端能访问 Broker 公布的地址"
"Each port on a machine is used only once":
  "同一台机器上的端口不重复使用"
"Each brokerName is used in one cluster":
  "每个 brokerName 只用于一个集群"
"A controller's data is in a permanent folder":
  "Controller 的数据位于持久目录中"
"Mutually exclusive options are not combined":
  "不同时使用互斥的选项"
"A group has at least one more replica than must be in sync":
  "Broker 组的副本数至少比必须同步的副本数多一个"
"Acknowledged messages survive a failover":
  "已确认的消息在主备切换后不丢失"
"Releases work together, and have no known issue that affects this configuration":
  "各版本相互兼容，且没有影响此配置的已知问题"
"Only slaves connect to the HA port":
  "只有 Slave 连接 HA 端口"
"The two lists of a jRaft controller name the same members in the same order":
  "jRaft Controller 的两个列表以相同顺序列出相同的成员"
"A learner is neither the first nor the only replica of its group":
  "Learner 既不是 Broker 组的第一个副本，也不是唯一的副本"
"namesrvAddr lists NameServers, separated by semicolons":
  "namesrvAddr 列出 NameServer，以分号分隔"
"Brokers in a DLedger group share one member list, and each has a different id from it":
  "DLedger Broker 组的 Broker 使用同一成员列表，并各取其中不同的 ID"
"The members of a DLedger group share one brokerName, which no other group uses":
  "DLedger Broker 组的成员使用同一个 brokerName，且不与其他组重名"
"A broker in a DLedger group runs in DLedger mode and has no fixed role":
  "DLedger Broker 组的 Broker 以 DLedger 模式运行，且不区分固定的主从"
"A broker's messages are in a permanent folder":
  "Broker 的消息位于持久目录中"
"Every broker registers with every NameServer":
  "每个 Broker 都向每个 NameServer 注册"
"A controller's port is set by its entry in the peer list":
  "Controller 的端口由它在成员列表中的条目决定"
"Clients can reach the address that a containerized broker announces":
  "客户端能访问容器中的 Broker 公布的地址"
"A process reads the configuration file intended for it":
  "进程读取的是为它准备的配置文件"
"A broker in a container reaches its NameServers":
  "容器中的 Broker 能访问其 NameServer"
"A containerized broker stores its messages on a volume":
  "容器中的 Broker 把消息存放在卷上"
"A process's command has only options that its program accepts":
  "进程的命令只含其程序接受的选项"
"Each broker and each NameServer is a separate service":
  "每个 Broker 和 NameServer 都是独立的服务"
"Configuration files match the running servers":
  "配置文件与运行中的服务一致"
"An address in a container network belongs to a server of the right role":
  "容器网络中的地址属于角色正确的服务"
"A broker lists every NameServer and controller, not one Service in front of them":
  "Broker 列出每个 NameServer 和 Controller，而不是它们前面的一个 Service"
"The data of brokers and controllers outlives their pods":
  "Broker 和 Controller 的数据不随 Pod 消失"
"Pods share a configuration only if it suits all of them":
  "只有配置适合所有 Pod 时才共用它"
"A broker has a stable name and exclusive use of its store":
  "Broker 有稳定的名称，并独占其存储目录"
"Clients outside Kubernetes can reach the address that a broker announces":
  "Kubernetes 之外的客户端能访问 Broker 公布的地址"
"Kubernetes names resolve to running pods":
  "Kubernetes 名称能解析到运行中的 Pod"
"A broker's heap fits in the memory of its pod or container":
  "Broker 的堆不超过其 Pod 或容器的内存"
"The RocketMQ operator creates groups that survive a failure":
  "RocketMQ Operator 创建的 Broker 组能承受故障"
"A configuration in a ConfigMap reaches RocketMQ as intended":
  "ConfigMap 中的配置按原意传给 RocketMQ"
"After an upgrade, servers find their data and keep their behaviour":
  "升级后，各服务能找到数据且行为不变"
"Tiered store class names match the release":
  "分级存储的类名与版本相符"
"Every server in a running cluster responds":
  "运行中集群的每个服务都有响应"
"The running controllers have a leader and run the same release":
  "运行中的 Controller 有 Leader，且版本相同"
"Every group has a master, and its replicas are in sync":
  "每个 Broker 组都有 Master，且副本已同步"
"Running NameServers agree with each other and with the controllers":
  "运行中的 NameServer 彼此一致，并与 Controller 一致"
"A slave has the topics, consumer groups and offsets of its master":
  "Slave 拥有其 Master 的 Topic、消费者组和位点"
"The disks of running brokers have enough free space":
  "运行中 Broker 的磁盘有足够的空闲空间"
"Pending messages are known before an upgrade":
  "升级前已掌握待处理的消息"
"The running brokers have the same release":
  "运行中的 Broker 版本相同"
"A slave has the same brokerName and brokerClusterName as its master":
  "Slave 的 brokerName 和 brokerClusterName 与其 Master 相同"
"Consumers can read from the slaves that they are redirected to":
  "消费者能从被重定向到的 Slave 读取"
"Access control is enabled with keys that the release reads":
  "用该版本会读取的配置项开启访问控制"
"Access control is enabled on all brokers in a group, and lets them reach each other":
  "Broker 组的所有 Broker 都开启访问控制，且能互相访问"
"TLS settings are consistent, and are set where RocketMQ reads them":
  "TLS 配置一致，且写在 RocketMQ 会读取的位置"
"The sizes of the store's files match the configuration":
  "存储文件的大小与配置相符"
"The parts of a store are kept together":
  "存储的各部分保存在一起"
"A proxy belongs to the cluster of its brokers":
  "Proxy 与其 Broker 属于同一集群"
"The accounts of plain_acl.yml are valid, secret, and the same on all brokers of a group":
  "plain_acl.yml 中的账号有效、保密，且在 Broker 组的所有 Broker 上相同"
"A store is opened in the format in which it was written":
  "存储以写入时的格式打开"
"Lines have no characters that only look like ASCII":
  "配置行中没有貌似 ASCII 的其他字符"
"Values are not quoted":
  "值不加引号"
"Each line is one key and its value":
  "每行只有一个配置项及其值"
"Values survive being read and written by RocketMQ":
  "值经 RocketMQ 读写后保持不变"
"No value is a placeholder":
  "没有值是占位符"
"brokerIP1 and brokerIP2 are an address without a port":
  "brokerIP1 和 brokerIP2 是不带端口的地址"
"messageDelayLevel is valid and is the same on every replica":
  "messageDelayLevel 有效，且在每个副本上相同"
"Hours, permissions and ports have the form that RocketMQ reads":
  "小时数、权限和端口采用 RocketMQ 能识别的形式"
"A broker's configuration file contains settings":
  "Broker 的配置文件不为空"
"A broker deletes old files before its disk is too full to accept messages":
  "Broker 在磁盘满到无法接收消息之前删除旧文件"
"Delayed messages are kept until they are delivered":
  "延迟消息保留到投递为止"
"Clients reach a proxy at the port that it announces":
  "客户端能通过 Proxy 公布的端口访问它"
"Send threads do not waste CPU time on a spin lock":
  "发送线程不在自旋锁上浪费 CPU"
"A proxy signs its requests to brokers that have access control":
  "Proxy 对发往已开启访问控制的 Broker 的请求签名"
"NameServers support acting masters if the brokers use them":
  "Broker 使用 Slave 代理 Master 时，NameServer 也支持它"
"A broker locks enough memory, and releases it":
  "Broker 锁定足够的内存，并会释放"
"A proxy embedded in a broker has the NameServer addresses":
  "内嵌在 Broker 中的 Proxy 配有 NameServer 地址"
"A container's environment variables have no quotes in their values":
  "容器环境变量的值中没有引号"
"A dashboard in a container reaches a NameServer":
  "容器中的 Dashboard 能访问 NameServer"
"A master keeps messages for as long as a slave may be offline":
  "Master 保留消息的时间不短于 Slave 可能离线的时间"
"Brokers with access control accept role changes from controllers":
  "开启访问控制的 Broker 接受 Controller 的角色变更"
"mqadmin's account has admin permissions":
  "mqadmin 的账号有管理员权限"
"Groups in controller mode have a second broker":
  "Controller 模式的 Broker 组有第二个 Broker"
"RocketMQ can read the file":
  "RocketMQ 能读取该文件"
"A broker can read the metadata tables in its store":
  "Broker 能读取其存储目录中的元数据表"
"The command that stops one server leaves the others on its host running":
  "停止一个服务的命令不影响同一主机上的其他服务"
"The cluster survives the loss of any one site, as given with --site":
  "集群能承受 --site 指定的任一机房的故障"
"other line":
  "行"
"known issue":
  "个已知问题"
"confirmed issue":
  "个已确认的问题"
"DLedger mode":
  "DLedger 模式"
"controller mode":
  "Controller 模式"
"fixed roles":
  "主从模式（不自动切换）"
"three replicas and minInSyncReplicas = 2":
  "三个副本及 minInSyncReplicas = 2"
"two replicas":
  "两个副本"
"The edit of {0} above already includes this change.":
  "上面对 {0} 的编辑已包含此修改。"
"If a slave has started first, then before the former master joins":
  "如果 Slave 已先启动，那么在原 Master 加入之前"
"If another replica is master":
  "如果另一个副本是 Master"
"For each damaged table, before the first start after a power loss":
  "断电后首次启动之前，对每个损坏的表"
"If it is":
  "如果完好"
"If that file is empty":
  "如果该文件为空"
"For a slave that was left behind":
  "对于已经落后的 Slave"
"For a slave that was offline for longer":
  "对于离线时间更长的 Slave"
"a topic has a message type, which Apache's Dashboard always sets and a Proxy can require":
  "有 Topic 设置了消息类型（Apache 的 Dashboard 总会设置，Proxy 也可能要求）"
"one failover can then remove all topics":
  "此时一次主备切换就可能删除所有 Topic"
"every server in this step has exited":
  "本步骤的每个服务都已退出"
"every server in this step has exited on its own, or does not respond":
  "本步骤的每个服务都已自行退出，或没有响应"
"every NameServer lists the master and every running slave":
  "每个 NameServer 都列出了 Master 和所有运行中的 Slave"
"no NameServer lists a broker of the group":
  "没有 NameServer 列出该 Broker 组的 Broker"
"another server of the same kind responds":
  "另一个同类服务有响应"
"no NameServer has a writable queue of the group in its routes":
  "所有 NameServer 的路由中都没有该 Broker 组的可写队列"
"the master's commit log has not grown for a while":
  "Master 的 CommitLog 已有一段时间没有增长"
"the group acknowledges new messages":
  "该 Broker 组在确认新消息"
"the master holds no delayed message, retry, timer message or open transaction":
  "Master 上没有延迟消息、重试消息、定时消息或未决事务"
"consumers have read every message of the group":
  "消费者已读完该 Broker 组的所有消息"
"the commit logs of all replicas end at the same offset":
  "所有副本的 CommitLog 结束于同一位点"
"the commit logs of the replicas end at different offsets":
  "各副本的 CommitLog 结束于不同位点"
"every running slave has the messages that its master had a moment ago":
  "每个运行中的 Slave 都已有 Master 片刻之前的消息"
"every running slave has the consumer offsets that its master had a moment ago":
  "每个运行中的 Slave 都已有 Master 片刻之前的消费位点"
"every running slave serves consumers":
  "每个运行中的 Slave 都向消费者提供服务"
"the controllers report a broker in this step as master":
  "Controller 报告本步骤的某个 Broker 为 Master"
"the controllers report a master for the group":
  "Controller 报告该 Broker 组有 Master"
"every broker in this step is in the SyncStateSet":
  "本步骤的每个 Broker 都在 SyncStateSet 中"
"the controllers have a leader, and every running controller knows it":
  "Controller 已有 Leader，且每个运行中的 Controller 都知道它"
"a controller in this step is the leader":
  "本步骤的某个 Controller 是 Leader"
"the controllers list no broker of the group":
  "Controller 没有列出该 Broker 组的任何 Broker"
"every broker in this step has the topics and consumer groups":
  "本步骤的每个 Broker 都已有 Topic 和消费者组"
"the commit logs in this step are empty":
  "本步骤的 CommitLog 都为空"
"every store in this step has its messages in a DLedger log":
  "本步骤的每个存储目录都把消息保存在 DLedger 日志中"
"no store in this step has messages in a DLedger log":
  "本步骤的存储目录都没有保存在 DLedger 日志中的消息"
"no broker in this step is a learner, with asyncLearner=true (the first broker of a group to start becomes master)":
  "本步骤的 Broker 都不是设置了 asyncLearner=true 的 Learner（Broker 组中最先启动的 Broker 会成为 Master）"
"every broker in this step accepts the accounts of plain_acl.yml, including the added ones":
  "本步骤的每个 Broker 都接受 plain_acl.yml 中的账号，包括新增的账号"
"no store in this step has an epoch file or its backup":
  "本步骤的存储目录都没有 epoch 文件及其备份"
"The server is restarted as soon as it stops, so make its changes first.":
  "该服务一停止就会被重新启动，因此请先做修改。"
"Nothing to do: {0} has made this change.":
  "无需操作：{0}已完成此修改。"
"step {0}":
  "第 {0} 步"
"the rollback of step {0}":
  "第 {0} 步的回滚"
"If your rollback begins here, roll back step {0} first: the server has been running since step {1}.":
  "如果从这里开始回滚，请先回滚第 {0} 步：该服务从第 {1} 步起一直在运行。"
" On the host, it is {0}.":
  "在宿主机上，其位置是：{0}。"
" {0} is a path in the container.{1}":
  " {0} 是容器内的路径。{1}"
"Fill in the paths as they are on the host (see \"Open decisions\"), and run: {0}":
  "填入宿主机上的实际路径（见“待决事项”），然后执行：{0}"
"Make sure that the new release will read plain_acl.yml, acl/ and tools.yml as they are now. If its conf folder or image has copies of them, update those.":
  "确保新版本读到的是当前的 plain_acl.yml、acl/ 和 tools.yml。如果其 conf 目录或镜像中有这些文件的拷贝，请更新拷贝。"
"Freeze the log of {0}:":
  "冻结 {0} 的 CommitLog："
"Let {0} append again:":
  "让 {0} 恢复追加 CommitLog："
"Use your usual start command, with all its options, as the usual user.":
  "以平时的用户执行平时的启动命令，并带上全部参数。"
"Point your start command, and ROCKETMQ_HOME if it is set, to the folder of the {0} release.":
  "把启动命令和 ROCKETMQ_HOME（如已设置）指向{0}版本的目录。"
"mqshutdown stops every {0} on this host. If the host runs more than one, use kill <PID> instead (without -9), and wait for the exit.":
  "mqshutdown 会停止本机上的所有 {0}。如果本机运行了不止一个，请改用 kill <PID>（不要加 -9），并等待进程退出。"
"mqshutdown would stop {0}, too. Run this as the server's user; it signals only the process on its port:":
  "mqshutdown 会同时停止 {0}。请以该服务的用户执行下面的命令，它只向监听其端口的进程发送信号："
"Leave the settings as they are: servers that still run the new release read the same configuration. The rollback of step {0} undoes them. A server that starts before that has them until its next restart.":
  "保持配置不变：仍在运行新版本的服务读取同一份配置。第 {0} 步的回滚会撤销这些配置。在那之前启动的服务会沿用它们，直到下次重启。"
"{0} writes to {1}:":
  "{0}写入 {1}："
"Forbid":
  "禁止"
"Allow":
  "允许"
"A restart of {0} allows writes again. Stop the producers if that must not happen.":
  "{0} 重启后会重新允许写入。如果不能接受，请停止生产者。"
"{0} is not known to the cluster":
  "集群中找不到 {0}"
"no server is known":
  "没有已知的服务"
"{0} is still running":
  "{0} 仍在运行"
"{0}, and may still be running":
  "{0}，且可能仍在运行"
"no other server of its kind responds":
  "没有其他同类服务响应"
"{0} has no master":
  "{0} 没有 Master"
"{0} is not in the SyncStateSet of {1}":
  "{0} 不在 {1} 的 SyncStateSet 中"
"{0} has not reported whether it is in controller mode":
  "{0} 尚未报告是否处于 Controller 模式"
"no controller leader reports the SyncStateSet of {0}":
  "没有 Controller Leader 报告 {0} 的 SyncStateSet"
"the controllers report no master of {0}":
  "Controller 报告 {0} 没有 Master"
"no other replica of {0} is in the SyncStateSet, so none could take over from {1}":
  "{0} 的 SyncStateSet 中没有其他副本，因此无法接替 {1}"
"the controllers have no leader":
  "Controller 没有 Leader"
"no controller is running":
  "没有运行中的 Controller"
"{0}, so no other master could be elected":
  "{0}，因此无法选出另一个 Master"
"no broker of {0} is known":
  "找不到 {0} 的任何 Broker"
"{0} has not reported slaveReadEnable":
  "{0} 尚未报告 slaveReadEnable"
"{0} runs with slaveReadEnable={1} and refuses consumers":
  "{0} 以 slaveReadEnable={1} 运行，拒绝消费者"
"no controller leader reports the SyncStateSets":
  "没有 Controller Leader 报告 SyncStateSet"
"no NameServer is running":
  "没有运行中的 NameServer"
"{0} has not listed its brokers":
  "{0} 尚未列出其 Broker"
"{0} has not reported its role":
  "{0} 尚未报告其角色"
"the controllers do not agree on a leader":
  "各 Controller 认定的 Leader 不一致"
"{0} has not reported its leader":
  "{0} 尚未报告其 Leader"
"no controller responds":
  "没有 Controller 响应"
"the controllers still follow {0}, which is not running":
  "Controller 仍以未运行的 {0} 为 Leader"
"the leader is {0}":
  "Leader 是 {0}"
"the leader {0} has not responded":
  "Leader {0} 没有响应"
"no controller is known":
  "没有已知的 Controller"
"{0} reports {1}":
  "{0} 报告：{1}"
"no leader":
  "没有 Leader"
"{0} as leader of {1} peers":
  "{0} 是 {1} 个成员的 Leader"
"no NameServer lists {0}":
  "没有 NameServer 列出 {0}"
"{0} lists no running master of {1}":
  "{0} 没有列出 {1} 运行中的 Master"
"{0} does not list {1}":
  "{0} 没有列出 {1}"
"{0} lists {1} of {2}":
  "{0} 列出了 {2} 的 {1}"
"{0} has not reported where its commit log ends":
  "{0} 尚未报告其 CommitLog 的结束位点"
"{0} ends at {1}":
  "{0} 结束于 {1}"
"the commit logs of {0} differ: {1}":
  "{0} 的各 CommitLog 不一致：{1}"
"{0} has no master that responds":
  "{0} 没有可响应的 Master"
"{0} ends at {1}, not {2}":
  "{0} 结束于 {1}，而不是 {2}"
"no new message has reached {0} since the step":
  "该步骤之后还没有新消息到达 {0}"
"the commit log of {0} has stayed at offset {1} for {2} of the required {3}":
  "{0} 的 CommitLog 已在位点 {1} 保持 {2}，需要保持 {3}"
"{0} holds {1}":
  "{0} 上还有 {1}"
"{0} has not reported its pending messages":
  "{0} 尚未报告其待处理的消息"
"the controllers report {0} as master of {1}, not {2}":
  "Controller 报告 {1} 的 Master 是 {0}，而不是 {2}"
" or ":
  " 或 "
"the controllers know {0} of the brokers of {1}":
  "Controller 知道 {1} 的 {0} 个 Broker"
"the controllers do not know the group {0}":
  "Controller 不知道 Broker 组 {0}"
"{0} has not returned its routes":
  "{0} 尚未返回路由"
"{0} has no route for {1}":
  "{0} 没有 {1} 的路由"
"{0} lists the queues of {1} as writable (perm {2})":
  "{0} 把 {1} 的队列列为可写（perm {2}）"
"{0} has not reported its brokerPermission":
  "{0} 尚未报告 brokerPermission"
"{0} accepts writes":
  "{0} 仍接受写入"
"run this command again with --done {0}":
  "加上 --done {0} 再次运行本命令"
"follow cannot observe the remaining work. When it is done, {0}.":
  "follow 无法观察剩余的操作。完成后，请{0}。"
"follow cannot observe step {0}. When it is done, continue with step {1}.":
  "follow 无法观察第 {0} 步。完成后，请继续第 {1} 步。"
"The cluster does not show whether {0} was run.":
  "从集群状态看不出{0}是否已执行。"
"{0} If not, do it now.":
  "{0}如果没有，请现在执行。"
"the restart that begins with step {0}":
  "从第 {0} 步开始的重启"
"Press Enter when the preparation is done, and the open decisions are made.":
  "完成准备工作并处理完待决事项后，请按回车。"
"Press Enter if you have done {0}. If not, do not do it yet: type no.":
  "如果已完成{0}，请按回车。如果没有，先不要执行，请输入 no。"
"Press Enter when step {0} is {1}: follow cannot observe it.":
  "第 {0} 步{1}后请按回车：follow 无法观察这一步。"
"Preparation, before step 1:{0}":
  "第 1 步之前的准备工作：{0}"
"Continue with \"Verification\" in the runbook:{0}":
  "请继续执行操作手册中的“验证”：{0}"
"No rollback is possible, so the upgrade continues although {0}.":
  "已无法回滚，因此升级继续进行，尽管{0}。"
"{0} is now the master, unlike in the rehearsal. {1} is restarted first, so that the group fails over only once.":
  "与演练时不同，现在的 Master 是 {0}。先重启 {1}，这样 Broker 组只需切换一次。"
"Before step {0}, verify that {1}.":
  "执行第 {0} 步之前，请确认：{1}。"
"NO ROLLBACK AFTER STEP {0}: {1}":
  "【第 {0} 步之后无法回滚】{1}"
"DATA LOSS WITH STEP {0}: {1}":
  "【第 {0} 步会丢失数据】{1}"
" ({0} in the rehearsal)":
  "（演练用时 {0}）"
", only for {0}":
  "，仅针对 {0}"
"Step {0} of {1}{2}{3}{4}":
  "第 {0} 步，共 {1} 步{2}{3}{4}"
"Do not run step {0} yet":
  "暂时不要执行第 {0} 步"
"Waiting for step {0}":
  "正在等待第 {0} 步"
"Step {0} was run. Do not run the next step yet":
  "第 {0} 步已执行。暂时不要执行下一步"
"Waiting until step {0} is undone":
  "正在等待第 {0} 步被撤销"
"Cannot tell yet whether step {0} is done":
  "还无法判断第 {0} 步是否完成"
"{0} Undo step {1} for {2}:{3}":
  "{0}请对 {2} 撤销第 {1} 步：{3}"
"{0} is not running":
  "{0} 没有运行"
"It was master of {0}.":
  "它原是 {0} 的 Master。"
"It should not be stopped until step {0}.":
  "在第 {0} 步之前不应停止它。"
"No later step stops it.":
  "后续步骤都不会停止它。"
"Before you continue:{0}":
  "继续之前：{0}"
"No replica has taken over, so {0} accepts no writes.":
  "没有副本接替，因此 {0} 不接受写入。"
"{0} is now the master of {1}.":
  "{0} 现在是 {1} 的 Master。"
" start it again.":
  "请重新启动它。"
"Step {0} was run for {1} out of order.":
  "第 {0} 步在 {1} 上未按顺序执行。"
"Check for leftovers of an earlier attempt":
  "检查上一次尝试的遗留文件"
"Writes have been forbidden for 30 s.":
  "禁止写入已满 30 秒。"
"{0} (if you have started step {1})":
  "{0}（如果已开始第 {1} 步）"
"This must print PASS. If it names a file, the broker has been in controller mode before, and the upgrade could erase its commit log. In that case, first rename the files, as the rollback does under \"Set aside the files of controller mode\":":
  "这条命令必须输出 PASS。如果列出了文件，说明该 Broker 曾以 Controller 模式运行，升级可能清空它的 CommitLog。此时请先按回滚中“移走 Controller 模式的文件”一项重命名这些文件："
"The rollback makes {0} the master of {1} again. Messages that it has not copied from a later master are lost, so stop no broker before the entry \"{2}\".":
  "回滚会让 {0} 重新成为 {1} 的 Master。它尚未从后来的 Master 复制的消息会丢失，因此在完成“{2}”一项之前，不要停止任何 Broker。"
"Set aside the backup of":
  "移走备份："
"Skip this entry if mqadmin getSyncStateSet shows MasterEpoch 1: no failover has happened.":
  "如果 mqadmin getSyncStateSet 显示 MasterEpoch 为 1，说明没有发生过主备切换，请跳过本项。"
"Skip this entry if {0} is the master.":
  "如果 {0} 就是 Master，请跳过本项。"
"Skip this entry if the group has never started in controller mode, or if no controller runs.":
  "如果该组从未以 Controller 模式启动，或者没有 Controller 在运行，请跳过本项。"
"Press Enter when steps {0} to {1} are done: follow cannot observe them.":
  "完成第 {0} 至 {1} 步后按回车：follow 无法观察到这些步骤。"
"Steps {0} to {1} of {2}{3}{4}":
  "第 {0} 至 {1} 步，共 {2} 步{3}{4}"
"The controllers have a record from an earlier attempt, and the stores may have its epochs, with which a slave can erase its commit log. First carry out \"Set aside the files of controller mode\" and the entry after it, from the rollback in the runbook.":
  "Controller 中还有上一次尝试的记录，存储目录中也可能留有当时的 epoch，这会导致 Slave 清空自己的 CommitLog。请先执行操作手册回滚部分的“移走 Controller 模式的文件”及其下一项。"
"This runbook is from an older version of Switchlab. Its rollback is unsafe after a failover, and leaves files with which another upgrade can erase a commit log. Run rehearse --dry-run on your files from before the upgrade, and roll back with the new runbook.":
  "这份操作手册由旧版 Switchlab 生成。它的回滚在主备切换之后并不安全，而且会留下一些文件，使再次升级可能清空 CommitLog。请用升级前的文件运行 rehearse --dry-run，并按新的操作手册回滚。"
"First check that":
  "请先确认："
"producers may still have their old routes":
  "生产者可能仍在使用旧的路由"
"Do not continue: {0} still runs with the release or the settings of the upgrade. Stop it, wait for its exit, revert its files as the runbook says, and start it again.":
  "不要继续：{0} 仍在使用升级后的版本或配置。请停止它，等进程退出，按操作手册还原它的文件，然后重新启动。"
"Do not continue: the commit log of {0} had reached {1} before it stopped, and ends at {2} now. If it stays shorter, stop the broker, delete nothing, and check that it has its own store.":
  "不要继续：{0} 的 CommitLog 在停止前已到达 {1}，现在却止于 {2}。如果它一直偏短，请停止该 Broker，不要删除任何内容，并检查它使用的是否是自己的存储目录。"
"Press Enter when that is done: follow cannot observe it.":
  "完成后按回车：follow 无法观察到这一项。"
"Stop no broker: the rollback makes {0} the master again, but another replica is the master now. A runbook from this version of Switchlab has the entries that elect {1} first.":
  "不要停止任何 Broker：回滚会让 {0} 重新成为 Master，但当前的 Master 是另一个副本。本版 Switchlab 生成的操作手册包含先选举 {1} 的步骤。"
"Waiting until {0} responds or has stopped. follow --back without --live prints the rollback without checks.":
  "正在等待 {0} 响应或停止。不带 --live 的 follow --back 会列出回滚步骤，但不做检查。"
"Left out, because the controllers have no leader: {0}.":
  "Controller 没有 Leader，因此已跳过：{0}。"
"Done: {0}.":
  "已完成：{0}。"
"{0} has the brokerId {1}.":
  "{0} 的 brokerId 是 {1}。"
"Do not begin \"{0}\" yet":
  "暂时不要开始“{0}”"
"Waiting for \"{0}\"":
  "正在等待“{0}”"
"If you have done and verified this entry yourself, type skip. follow --back without --live prints the remaining entries.":
  "如果你已自行完成并核实了这一项，请输入 skip。不带 --live 的 follow --back 会列出其余各项。"
"Undo steps {0} to {1}{2}":
  "撤销第 {0} 至 {1} 步{2}"
", as far as you have run them":
  "（仅限已执行的部分）"
"The operator skipped the checks of \"{0}\".":
  "操作员跳过了“{0}”的检查。"
"the rollback is complete":
  "回滚即告完成"
"The rollback is complete. For another attempt, run follow without --back.":
  "回滚已完成。如需再次尝试，请运行不带 --back 的 follow。"
"The rollback makes {0} ({1}) the master again, so it must be the master before any broker of {2} stops. After a failover, every replica must be an InSyncReplica: start those that are stopped. If one cannot get in sync, stay in controller mode until you have rebuilt it: see resync-replica in docs/reference/procedures.md.":
  "回滚会让 {0}（{1}）重新成为 Master，因此在停止 {2} 的任何 Broker 之前，它必须已经是 Master。发生过主备切换时，每个副本都必须是 InSyncReplica：请启动已停止的副本。如果某个副本无法同步，请保持 Controller 模式，直到重建该副本：见 docs/reference/procedures.md 中的 resync-replica。"
"WARNING: No completed step is recorded. If you have run steps without follow, this rollback is incomplete: add --live, or use the rollback in the runbook.":
  "警告：没有任何已完成步骤的记录。如果你曾不通过 follow 执行步骤，这份回滚是不完整的：请加上 --live，或使用操作手册中的回滚。"
"Step {0} replaces a master on {1}. {2}":
  "第 {0} 步会在 {1} 上触发主备切换。{2}"
"{0} Do not begin if {1}.":
  "{0}如果{1}，请不要开始。"
"{0} No release has a fix. Begin only if you accept that.":
  "{0}尚无版本修复此问题。只有接受这一点才可开始。"
"Do not begin yet: {0} First move to a release without this issue: the releases command compares them.":
  "暂勿开始：{0}请先换用没有此问题的版本：releases 命令可以比较各版本。"
"Once step {0} has started, the rollback replaces a master on {1}. {2} If that applies to your cluster, do not roll back the brokers.":
  "第 {0} 步开始之后，回滚会在 {1} 上触发主备切换。{2}如果你的集群属于这种情况，请不要回滚 Broker。"
"The last command shows {0}. Repeat them until its commitLogMaxOffset is at least that of the others:":
  "最后一条命令查询的是 {0}。重复执行这些命令，直到它的 commitLogMaxOffset 不小于其他副本："
"Elect {0}. If getSyncStateSet lists {1} with another brokerId, use that after -b:":
  "选举 {0}。如果 getSyncStateSet 显示 {1} 的 brokerId 是其他值，请在 -b 后使用该值："
"Wait until the other replicas follow {0}. Restart one that has not done so after a minute:":
  "等待其他副本跟随 {0}。一分钟后仍未跟随的副本需要重启："
"Find the master of {0}":
  "确定 {0} 的 Master"
"Forbid writes to every replica of {0}":
  "禁止写入 {0} 的所有副本"
"Wait until {0} has every message":
  "等待 {0} 复制完所有消息"
"Make {0} the master again":
  "让 {0} 重新成为 Master"
"Wait for the slaves of {0}":
  "等待 {0} 的 Slave"
"The controllers would otherwise elect only the old broker ids. If they answer that the group is still alive, although all its brokers have left controller mode, add -l.":
  "否则 Controller 只会选举旧的 Broker ID。如果该组的所有 Broker 都已退出 Controller 模式，而 Controller 仍答复该组存活，请加上 -l。"
"Set aside the files of controller mode in {0}":
  "移走 Controller 模式的文件：{0}"
"{0} must be running outside controller mode. Rename its epoch file and broker id, with which another upgrade could erase its commit log:":
  "{0} 必须正以非 Controller 模式运行。重命名它的 epoch 文件和 Broker ID 文件，否则再次升级可能清空它的 CommitLog："
"Remove {0} from the controllers":
  "从 Controller 中移除 {0}"
"Run in the broker's container: {0}":
  "在该 Broker 的容器中运行：{0}"
"Run this as the broker's user, in its working folder:":
  "以运行该 Broker 的用户身份，在它的工作目录中执行："
"writes have been forbidden for 30 s, so that producers have refreshed their routes":
  "禁止写入已满 30 秒，生产者已刷新路由"
"Rename the backup, so that another attempt can make its own:":
  "重命名备份，以便再次尝试时重新备份："
"Releases before 5.1.0 cannot read a message whose retry topic has a name longer than 127 characters. A downgraded broker truncates its commit log at the first such message.":
  "5.1.0 之前的版本无法读取重试 Topic 名称超过 127 个字符的消息。降级后的 Broker 会从第一条这样的消息处截断 CommitLog。"
"Before you roll back, run mqadmin topicList and look for %RETRY% topics with such long names. If there are any, stay on 5.1.0 or later.":
  "回滚之前，请运行 mqadmin topicList，查找名称这么长的 %RETRY% Topic。如果存在，请继续使用 5.1.0 或更高版本。"
"A broker that is downgraded to 4.x does not deliver pending timer messages, and does not redeliver unacknowledged POP messages.":
  "降级到 4.x 的 Broker 不会投递尚未到期的定时消息，也不会重新投递未确认的 POP 消息。"
"Wait until no such messages are pending. If you must roll back sooner, you can still recover them by upgrading again before they expire (fileReservedTime).":
  "请等到没有这类待处理的消息。如果必须提前回滚，只要在它们过期（fileReservedTime）之前再次升级，仍可找回。"
"After a downgrade to a release before 5.1.0, the broker repeats the transaction check (checkLocalTransaction) for recently finished transactions. If a producer commits again, the message is delivered twice.":
  "降级到 5.1.0 之前的版本后，Broker 会对最近结束的事务再次回查（checkLocalTransaction）。如果生产者再次提交，消息会被投递两次。"
"Make consumers ignore duplicate messages.":
  "请让消费者忽略重复的消息。"
"Do not continue: {0} has been in controller mode before, so this upgrade can erase the commit log of a slave. Rehearse again: the new runbook checks for that, and has the remedy.":
  "不要继续：{0} 曾以 Controller 模式运行，因此本次升级可能清空 Slave 的 CommitLog。请重新演练：新的操作手册会检查这一点，并给出处理方法。"
"{0} is not known to run outside controller mode, so it may still need its epoch file.":
  "无法确认 {0} 正以非 Controller 模式运行，它可能仍需要自己的 epoch 文件。"
"Undo step {0}{1}":
  "撤销第 {0} 步{1}"
", if you have run it":
  "（如果已执行）"
"{0} Stop {1}{2}":
  "{0}请停止 {1}{2}"
"Waiting will not help: {0}. {1}":
  "继续等待没有用：{0}。{1}"
"The runbook needs {0} as master, but {1} is. A restart of {2} makes another replica take over.":
  "操作手册要求 {0} 是 Master，但现在是 {1}。重启 {2} 可让另一个副本接替。"
"{0} should be running.":
  "{0} 应处于运行状态。"
"step {0} was skipped":
  "第 {0} 步被跳过"
"steps {0} were skipped":
  "第 {0} 步被跳过"
"follow has to return to an earlier step: {0}{1}.":
  "follow 必须回到之前的步骤：{0}{1}。"
"{0} runs {1}, not {2}: {3}.":
  "{0} 运行的是 {1}，而不是 {2}：{3}。"
" They resume with step {0}. Expect {1}.":
  "写入将在第 {0} 步恢复。预计 {1}。"
"Downtime begins: writes to {0} stop with step {1}.{2}":
  "停机开始：{0} 的写入从第 {1} 步起中断。{2}"
"Downtime begins: writes to {0} pause with step {1}, until another replica has taken over.":
  "停机开始：{0} 的写入从第 {1} 步起暂停，直到另一个副本接替。"
"Reads from {0} stop with step {1}.":
  "{0} 的读取从第 {1} 步起中断。"
"Nothing was confirmed. {0} To leave, press Ctrl-C.":
  "未确认任何操作。{0}如需退出，请按 Ctrl-C。"
"Not checked: {0} ({1}: {2})":
  "未检查：{0}（{1}：{2}）"
"Start {0}:":
  "启动 {0}："
"If that is intended, continue with follow --done {0}.":
  "如果这是有意的，请用 follow --done {0} 继续。"
"Do not continue: on {0}, {1} was {2} before the upgrade, and is {3} now. The runbook does not list this change. Stop the broker, wait for its exit, check {4}, and start it again. {5}":
  "请勿继续：{0} 的{1}在升级前是“{2}”，现在是“{3}”。操作手册没有列出这项变化。请停止该 Broker，等进程退出，检查 {4}，然后重新启动。{5}"
"Not checked: whether {0} has kept its store and its guarantees. follow has not seen its settings both before and after the restart.":
  "未检查：{0} 是否保留了存储目录和各项保证。follow 没能在重启前后都读到它的配置。"
"Stop it, wait for its exit, and delete nothing. Check that it has its old volume, user and working folder, and that its store is {0}; then start it again.{1} {2}":
  "请停止它，等进程退出，不要删除任何东西。确认它使用原来的卷、用户和工作目录，且存储目录是 {0}，然后重新启动。{1}{2}"
"Do not continue: {0} {1} {2}":
  "请勿继续：{0} {1}{2}"
"Its commit log had reached {0} before it stopped, and ended at {1} after its restart.":
  "其 CommitLog 在停止前已到 {0}，重启后却结束于 {1}。"
"restarted with an empty or older store. {0}":
  "重启时使用了空的或较旧的存储目录。{0}"
"Wait for {0}. {1} If that lasts more than a few seconds, it restarted with an empty or older store. In that case: {2}":
  "请等待 {0}。{1}如果这种状态持续超过几秒，说明它重启时使用了空的或较旧的存储目录。此时：{2}"
"lacks its older messages. Its commit log began at {0} before the upgrade, and begins at {1} now, with a message that is only {2} old. Unless it has deleted files to free disk space, it restarted with an empty store and copied the end of the log again.":
  "缺少较早的消息。其 CommitLog 在升级前从 {0} 开始，现在从 {1} 开始，而第一条消息距今只有 {2}。除非它为释放磁盘空间删除过文件，否则就是以空的存储目录重启，并重新复制了 CommitLog 的末尾。"
" Before that start, run mqadmin getSyncStateSet. If this broker is the only InSyncReplica, the controllers elect only the broker id of the wrong store: start no other broker of the group first, and never start the wrong store again. Messages that it has acknowledged since this restart are only in the wrong store.":
  "启动之前，请执行 mqadmin getSyncStateSet。如果该 Broker 是唯一的 InSyncReplica，Controller 只会选举错误存储目录的 Broker id：不要先启动该 Broker 组的其他 Broker，也绝不要再用错误的存储目录启动。本次重启以来它确认的消息只存在于错误的存储目录中。"
"Waiting will not help. {0}. {1}":
  "继续等待没有用。{0}。{1}"
"accepts writes":
  "接受写入"
"refuses writes":
  "拒绝写入"
"can append":
  "可以追加 CommitLog"
"is frozen":
  "被冻结"
"No step of this runbook":
  "本操作手册的所有步骤"
"No step after step {0}":
  "第 {0} 步之后的步骤"
"{0} has been rehearsed: it is from a dry run, or the rehearsal ended early.":
  "{0}都未经演练：手册来自 --dry-run，或演练提前结束了。"
"The runbook warns: {0}":
  "操作手册警告：{0}"
"Open decision: {0}":
  "待决事项：{0}"
"Fix first: {0}":
  "请先修复：{0}"
"Read \"Open decisions\" in runbook.html: this steps.json does not have them.":
  "请阅读 runbook.html 中的 \"Open decisions\"：这个 steps.json 不包含它们。"
"The upgrade has begun. Check that all of this was done. {0}":
  "升级已经开始。请确认以下工作都已完成。{0}"
"{0} runs {1} (it does not report its release)":
  "{0} 运行的是 {1}（它不报告自己的版本）"
" Verify that {0}.":
  "请确认：{0}。"
", {0} after it was shown":
  "，距显示该步骤 {0}"
"Step {0} is done{1}.{2}":
  "第 {0} 步已完成{1}。{2}"
"{0} has stopped again, so step {1} counts as undone.":
  "{0} 再次停止，因此第 {1} 步视为已撤销。"
"{0} {1} again, so step {2} counts as undone.":
  "{0} 再次{1}，因此第 {2} 步视为已撤销。"
"runs as before":
  "仍按原样运行"
"runs {0}, not {1}: step {2} was skipped or rolled back":
  "运行的是 {0}，而不是 {1}：第 {2} 步被跳过或已回滚"
"{0} {1}. Its steps from {2} on count as undone.":
  "{0} {1}。它从第 {2} 步起的步骤视为已撤销。"
"Step {0} was run too early: {1}. follow --back prints its rollback.":
  "第 {0} 步执行得太早：{1}。follow --back 会输出其回滚步骤。"
"The cluster shows that step {0} was run. Continuing from there.":
  "集群状态表明第 {0} 步已执行。从这里继续。"
"at step {0}":
  "进行到第 {0} 步"
"it refused connections, and has been unreachable since":
  "它曾拒绝连接，此后一直无法访问"
"it is unreachable, and no NameServer lists it":
  "它无法访问，也没有 NameServer 列出它"
"no NameServer lists it":
  "没有 NameServer 列出它"
"the runbook has it stopped at this point, and it is unreachable while other servers respond":
  "按操作手册它此时应已停止，而且其他服务有响应，它却无法访问"
"{0} Wait until its process has exited.":
  "{0}请等待其进程退出。"
"With the KillMode of this unit, systemctl can return while {0} still runs.":
  "由于该 unit 的 KillMode，systemctl 返回时 {0} 可能仍在运行。"
"Watch the pod of {0}.":
  "请观察 {0} 的 Pod。"
"Continue only when the process of {0} has exited: follow sees only its port.":
  "请等 {0} 的进程退出后再继续：follow 只能看到它的端口。"
"Do not start {0} until its previous process has exited.":
  "{0} 之前的进程退出之前，不要启动它。"
"| Entry | Host | Servers | Commands in the runbook | Done at (UTC) |":
  "| 条目 | 主机 | 服务 | 操作手册中的命令 | 完成时间（UTC） |"
"{0} stops, because it has no other replica":
  "{0} 没有其他副本，因此停止服务"
"all replicas of {0} stop together":
  "{0} 的所有副本同时停止"
"writes to {0} stop, because only learners remain":
  "{0} 只剩 Learner，写入中断"
"writes to {0} stop, because it has no majority":
  "{0} 失去多数派，写入中断"
"{0} cannot fail over, so its writes stop if the master was there or waits for a slave there":
  "{0} 无法主备切换；如果 Master 在该处，或在等待该处的 Slave，写入就会中断"
"writes to {0} stop, including the acknowledgements of POP and gRPC consumers":
  "{0} 的写入中断，POP 和 gRPC 消费者的确认也无法写入"
"sends to {0} fail, because the master waits for a slave there":
  "{0} 的 Master 要等待该处的 Slave，因此发送失败"
"sends to {0} fail, because too few replicas remain":
  "{0} 剩余的副本不足，因此发送失败"
"writes to {0} stop, because several of its replicas run there":
  "{0} 的写入停止，因为它的多个副本都在那里运行"
"{0} fails over only if a majority of its controllers remains, which the files do not show":
  "只有多数 Controller 仍在运行，{0} 才能主备切换，而从文件中看不出这一点"
"writes to {0} can stall until a slave is in sync with the new master, on stock releases for over a minute":
  "{0} 的写入可能停滞，直到有 Slave 与新 Master 同步；在官方版本上可能超过一分钟"
"Step {0} is the first to stop a slave while its group accepts writes. {1} {2}":
  "从第 {0} 步起，会在 Broker 组仍接受写入时停止 Slave。{1}{2}"
"writes to {0} can pause, and resume without an operator":
  "{0} 的写入可能暂停，随后自动恢复"
"the only controller stops, so no master can be elected":
  "唯一的 Controller 停止，无法选举 Master"
"the controllers have no majority, so no master can be elected":
  "Controller 失去多数派，无法选举 Master"
"the only NameServer stops, so clients get no new routes":
  "唯一的 NameServer 停止，客户端无法获取新路由"
"all NameServers stop, so clients get no new routes":
  "所有 NameServer 停止，客户端无法获取新路由"
"nothing stops":
  "服务不受影响"
"host {0}":
  "主机 {0}"
"pod {0}":
  "Pod {0}"
"the host of {0}":
  "{0} 所在的主机"
"If {0} is lost, {1}.":
  "如果失去{0}：{1}。"
"After the upgrade: {0}":
  "升级之后：{0}"
"The loss of one host or pod does not stop what has a spare server":
  "失去一台主机或一个 Pod 不会使有冗余的服务停止"
"Decide before you begin: the upgraded cluster does not survive every loss of one host or pod. {0} {1}":
  "开始之前请决定：升级后的集群不能承受任意一台主机或一个 Pod 的故障。{0}{1}"
"Run three controllers on three hosts, and each replica of a group on another host; or accept that.":
  "请在三台主机上运行三个 Controller，并把同一组的各副本放在不同主机上；或者接受这一点。"
"Spread these servers over more hosts, or accept that.":
  "请把这些服务分散到更多主机上，或者接受这一点。"
"a broker is killed":
  "Broker 被强制杀掉"
"confirmed by Apache's fix, not reproduced":
  "Apache 已修复确认，未复现"
"minInSyncReplicas will be above 1, so a new master refuses writes until a slave is in sync. Keep that for the second copy, or rehearse again with --configure minInSyncReplicas=1.":
  "minInSyncReplicas 将大于 1，因此新 Master 在有 Slave 同步之前会拒绝写入。可为保证第二份数据而保留，或用 --configure minInSyncReplicas=1 重新演练。"
"Assuming that {0} has stopped: {1}. Verify that it has exited.":
  "假定 {0} 已停止：{1}。请确认它已退出。"
"Not checked: {0} {1}. follow continues without it.":
  "未检查：{0} {1}。follow 将跳过它继续。"
"{0} of {1} steps are done.":
  "已完成 {0} 步，共 {1} 步。"
"From {0} to {1}. {2}":
  "从 {0} 到 {1}。{2}"
"the old release":
  "旧版本"
"the new one":
  "新版本"
"The runbook warned: {0}":
  "操作手册曾警告：{0}"
"| Step | Host | What | Commands in the runbook | At (UTC) | Took | In the rehearsal |":
  "| 步骤 | 主机 | 内容 | 操作手册中的命令 | 时间（UTC） | 用时 | 演练用时 |"
"## Events":
  "## 事件"
"Read the server's log: it may have failed to start.":
  "请查看该服务的日志：它可能启动失败了。"
"Read the server's log: it may still be flushing its store. Do not use kill -9.":
  "请查看该服务的日志：它可能还在刷盘。不要使用 kill -9。"
"Check the brokers' namesrvAddr, and that they can reach every NameServer.":
  "请检查 Broker 的 namesrvAddr，并确认它们能访问每个 NameServer。"
"More than half of the controllers must be running and able to reach each other. Check their peer lists and logs.":
  "必须有超过半数的 Controller 在运行且能互相访问。请检查它们的成员列表和日志。"
"Check the broker's controllerAddr, and read its log.":
  "请检查该 Broker 的 controllerAddr，并查看其日志。"
"The broker itself appends delayed messages when they fall due, and retries, although writes are forbidden. A client with an old route can also still send. follow cannot tell which: look for scheduleMessageOffset lines that change in mqadmin brokerStatus, and for clients in mqadmin producer.":
  "即使禁止了写入，Broker 自身仍会追加到期的延迟消息和重试消息。持有旧路由的客户端也可能仍在发送。follow 无法区分：请在 mqadmin brokerStatus 中查看 scheduleMessageOffset 行是否变化，并用 mqadmin producer 查找客户端。"
"Do not stop the group: these messages would be lost with its store. Delayed messages and retries wait for up to the longest messageDelayLevel, 2 hours by default. An open transaction ends only while its producer runs.":
  "不要停止该 Broker 组：这些消息会随存储目录一起丢失。延迟消息和重试消息最长要等到最大的 messageDelayLevel，默认 2 小时。未决事务只有在其生产者运行时才会结束。"
"Search the slave's log for \"HAClient\", and check that it can reach its master's HA port.":
  "请在 Slave 的日志中搜索 \"HAClient\"，并确认它能访问 Master 的 HA 端口。"
"Do not stop the master. Search the log of the slave for \"HAClient\".":
  "不要停止 Master。请在 Slave 的日志中搜索 \"HAClient\"。"
"Do not stop the broker. More than half of the controllers must be running, and a master needs another replica in the SyncStateSet.":
  "不要停止该 Broker。必须有超过半数的 Controller 在运行；停止 Master 还要求 SyncStateSet 中有另一个副本。"
"Set slaveReadEnable=true in the slave's configuration, and restart it.":
  "请在 Slave 的配置中设置 slaveReadEnable=true，然后重启它。"
"Read the logs of these servers.":
  "请查看这些服务的日志。"
"Check that this machine can reach these servers, and read their logs.":
  "请确认本机能访问这些服务，并查看它们的日志。"
"follow --back prints the rollback; follow --done skips a step that you have verified yourself.":
  "follow --back 会输出回滚步骤；follow --done 可跳过你已自行核实的步骤。"
"Waiting will not help. {0}":
  "继续等待没有用。{0}"
"The commit log of {0} is shorter than the master's, and has stopped growing. A slave that entered controller mode with a shorter log never gets in sync. In that case":
  "{0} 的 CommitLog 比 Master 的短，且已停止增长。带着较短 CommitLog 进入 Controller 模式的 Slave 永远无法同步。此时"
"This condition is still not met after {0}: {1}. {2} {3}":
  "{0} 之后仍未满足此条件：{1}。{2} {3}"
"A slave that enters controller mode with a shorter log never gets in sync, so the brokers have to run as before again.":
  "带着较短 CommitLog 进入 Controller 模式的 Slave 永远无法同步，因此必须让这些 Broker 恢复原样运行。"
"No running replica can become master.":
  "运行中的副本都无法成为 Master。"
"Another replica has started first with a shorter commit log, and is now master. Only {0} has the last messages, and a plain start loses them.":
  "另一个 CommitLog 较短的副本先启动并成为了 Master。最后的消息只在 {0} 上，直接启动它会丢失这些消息。"
"To keep them in a backup, from which you must send them again":
  "如需把它们保留在备份中（之后须从备份重新发送）"
"To give the old store the brokerIdentity of the wrong one":
  "如需把错误存储目录的 brokerIdentity 交给原存储目录"
"{0} runs with the change of step {1}, which belongs to a later restart":
  "{0} 已带着第 {1} 步的修改运行，而该修改属于之后的一次重启"
"Do not continue: {0}. Stop it, wait for its exit, undo that step, and start it again. {1}":
  "请勿继续：{0}。请停止它，等进程退出，撤销该步骤，然后重新启动。{1}"
"Rollback is not possible after step {0}: {1}":
  "第 {0} 步之后无法回滚：{1}"
"No step has changed anything: there is nothing to roll back.":
  "还没有步骤做过修改，无需回滚。"
"It cannot see the rollback of every step, so add --done with the last step that you have not undone, or 0.":
  "它无法观察到每一步的回滚，因此请加上 --done，其值为最后一个未撤销的步骤，或 0。"
"It finds its position from the cluster.":
  "它会根据集群状态确定进度。"
"If you have run step {0}, rollback is not possible: {1}":
  "如果已执行第 {0} 步，则无法回滚：{1}"
"Before the rollback:{0}":
  "回滚之前：{0}"
"For another attempt, run follow again. {0}":
  "如需再次尝试，请重新运行 follow。{0}"
"Unless the step itself has failed, first check that":
  "除非该步骤本身失败，否则先确认："
"Continue when":
  "满足以下条件后继续："
"A rollback can lose messages. First read \"To go back\" in runbook.html.":
  "回滚可能丢失消息。请先阅读 runbook.html 中的 \"To go back\"。"
"Assuming that {0} is {1}.":
  "假定 {0} 是 {1}。"
"another replica can become master":
  "另一个副本可以成为 Master"
"{0} has no slave":
  "{0} 没有 Slave"
"Do not begin yet: replication is synchronous now and asynchronous after this upgrade, so the loss of a master can lose acknowledged messages. {0}.":
  "暂勿开始：现在是同步复制，升级后将变为异步复制，Master 故障时可能丢失已确认的消息。{0}。"
"Decide before you begin, for {0}: {1}":
  "开始前请决定（{0}）：{1}"
"Consumers receive no messages while a group has no master. Rehearse again with --configure slaveReadEnable=true, or accept that.":
  "Broker 组没有 Master 期间，消费者收不到消息。请加上 --configure slaveReadEnable=true 重新演练，或接受这一点。"
"Consumers can then read while a master restarts. Keep slaveReadEnable=true, or remove it after the last step.":
  "这样 Master 重启期间消费者仍可读取。可保留 slaveReadEnable=true，或在最后一步之后删除它。"
"Every send then waits for the in-sync slaves; without that, any failover can lose messages. Keep that, or rehearse again with --configure allAckInSyncStateSet=false.":
  "此后每次发送都要等待已同步的 Slave；否则任何一次主备切换都可能丢失消息。可保留此行为，或加上 --configure allAckInSyncStateSet=false 重新演练。"
"No step restores it. Check {0}, or accept the change.":
  "没有步骤会恢复它。请检查 {0}，或接受这项变化。"
"Without allAckInSyncStateSet, the master waits for inSyncReplicas brokers, whatever minInSyncReplicas is. Rehearse again with --configure inSyncReplicas={0}, or accept the change.":
  "未开启 allAckInSyncStateSet 时，无论 minInSyncReplicas 是多少，Master 都只等待 inSyncReplicas 个 Broker。请加上 --configure inSyncReplicas={0} 重新演练，或接受这项变化。"
"{0} {1} prevented that in tests, but those runs lost other messages in a restart, for an unknown reason. Rehearse again with --configure {2}, or accept the risk.":
  "{0}在测试中，{1} 避免了这个问题，但那些测试在重启时丢失了其他消息，原因不明。请加上 --configure {2} 重新演练，或者接受这个风险。"
"A master that has lost its slaves keeps acknowledging messages.{0}":
  "失去所有 Slave 的 Master 仍会继续确认消息。{0}"
"{0} Rehearse again with --configure minInSyncReplicas={1}, or accept the risk.":
  "{0}请加上 --configure minInSyncReplicas={1} 重新演练，或接受此风险。"
"{0} minInSyncReplicas={1} on every replica limits that to the sends already waiting for a slave, but {2}. Set it with --configure minInSyncReplicas={3}, or accept the risk.":
  "{0}在每个副本上设置 minInSyncReplicas={1}，可把影响限制在已在等待 Slave 的发送，但{2}。请用 --configure minInSyncReplicas={3} 设置，或接受此风险。"
"the group then refuses writes while any replica is down":
  "此后任一副本宕机时 Broker 组都会拒绝写入"
", and the plan keeps your value in {0}":
  "，而方案会保留你在 {0} 中的值"
"{0} needs {1}={2} on every replica{3}":
  "{0} 的每个副本都需要 {1}={2}{3}"
"the rehearsal froze the slaves, kept sending, and killed the master. {0}":
  "演练冻结了 Slave，继续发送，然后杀掉了 Master。{0}"
"skipped, because {0}.":
  "已跳过，因为{0}。"
"Trial failover of {0}: {1}":
  "{0} 的切换试验：{1}"
"The result is inconclusive, because no send reached the master.":
  "没有发送到达 Master，因此无法得出结论。"
"No message was acknowledged while the slaves were frozen, so no acknowledged message was lost.":
  "Slave 冻结期间没有消息被确认，因此没有丢失已确认的消息。"
"The master acknowledged {0} alone, after its slaves had left the SyncStateSet. The group has no master until that broker is back.":
  "Slave 退出 SyncStateSet 后，Master 独自确认了 {0}。在该 Broker 恢复之前，Broker 组没有 Master。"
"The old settings allowed no loss.":
  "原配置不允许丢失。"
"The old settings allowed that too: replication was asynchronous.":
  "原配置同样允许这种丢失：原先是异步复制。"
"The master acknowledged {0} alone, and a slave that takes over is missing {1}. {2}":
  "Master 独自确认了 {0}，接替它的 Slave 缺少 {1} 条。{2}"
"it has no slave":
  "它没有 Slave"
"DLedger always waits for a majority":
  "DLedger 总是等待多数派"
" Replace ~ in them with the user's home folder.":
  "请把其中的 ~ 替换为该用户的主目录。"
" and {0} more":
  " 以及另外 {0} 个"
"The updated versions of your configuration files are in {0}. Install each one only at the step that changes it.{1}":
  "修改后的配置文件在 {0} 中。每个文件只能在修改它的那一步安装。{1}"
"The final versions of the files that start your servers are in {0}. Compare yours with them after the last step.{1}":
  "启动文件的最终版本在 {0} 中。请在最后一步之后与你的文件比较。{1}"
"{0} is as secret as your own files: nothing in it is masked, and only you can read it.":
  "{0} 须像原文件一样保密：其中的内容未做掩盖，只有你能读取。"
"These files have no updated copy, because they have changes that only the steps describe: {0}. Edit them as the steps say.":
  "以下文件没有修改后的拷贝，因为有些修改只在步骤中说明：{0}。请按步骤编辑。"
"Do not begin yet: {0} read one configuration in {1}, but need different values of {2}. Give each server its own, and rehearse again.":
  "暂勿开始：{0} 读取 {1} 中的同一份配置，但需要不同的 {2} 值。请给每个服务单独的配置，然后重新演练。"
"a pod that mounts its volume claim":
  "挂载了其 PVC 的 Pod"
"Give the pod a second volume for the backup":
  "请给该 Pod 再挂一个卷用于备份"
"Mount a host folder for the backup, for example with --user root -v /srv/kept:/home/rocketmq/store.kept":
  "请挂载一个宿主机目录用于备份，例如使用 --user root -v /srv/kept:/home/rocketmq/store.kept"
" A backup made there next to the store is deleted with the container. {0}.":
  "在那里放在存储目录旁的备份会随容器一起删除。{0}。"
"Line numbers in diffs refer to your original files. A setting that you add to a manifest shifts the lines below it.":
  "diff 中的行号对应你的原始文件。向清单添加配置会使其后的行号后移。"
"Run commands that change a store on the host, as a user with write access to it. If a store is on a volume that you cannot reach from the host, use {0}.{1}":
  "修改存储目录的命令要在宿主机上、以对它有写权限的用户执行。如果从宿主机无法访问存储目录所在的卷，请使用 {0}。{1}"
"RocketMQ's images do not include Switchlab. Convert the stores on a machine that has both Switchlab and the store volumes, using the paths on that machine.":
  "RocketMQ 的镜像不包含 Switchlab。请在同时有 Switchlab 和存储卷的机器上转换，并使用那台机器上的路径。"
"Kubernetes stops the pods of {0} with the highest numbers first, so {1} must be the master. If it is not, elect it with mqadmin electMaster.":
  "Kubernetes 先停止 {0} 中序号最大的 Pod，因此 {1} 必须是 Master。如果不是，请用 mqadmin electMaster 选举它。"
"The new release comes with Apache's published sample accounts":
  "新版本自带 Apache 公开的示例账号"
"If you changed conf/logback_*.xml, repeat the changes in conf/rmq.*.logback.xml, which later 5.x releases read instead. Copy any jars that you added to lib. Keep the old folder: the rollback needs it, and it may hold stores or configurations that are still in use.":
  "如果改过 conf/logback_*.xml，请在 conf/rmq.*.logback.xml 中做同样的修改，较新的 5.x 版本读取的是后者。复制你添加到 lib 的 jar。保留旧目录：回滚需要它，其中也可能有仍在使用的存储目录或配置。"
"If you changed {0}, for example its heap size, make the same changes in the new release.":
  "如果改过 {0}（例如堆大小），请在新版本中做同样的修改。"
"{0}. Replace plain_acl.yml, acl/ and tools.yml in its conf folder with yours.":
  "{0}。请用你的文件替换其 conf 目录中的 plain_acl.yml、acl/ 和 tools.yml。"
"Copy every file that you added to conf or changed there, such as rmq-proxy.json and TLS files, over those of the new release.":
  "用你在 conf 中添加或修改过的每个文件（如 rmq-proxy.json 和 TLS 文件）覆盖新版本的文件。"
"{0} and settings. Remove its sample accounts, and copy the old release's files, with your own accounts, over the samples, including rmq-proxy.json and TLS files. If your files change before the first step, repeat both commands. If a server already runs from {1}, copy by hand instead, and keep its files:":
  "{0}和配置。请删除示例账号，再用旧版本的文件（含你自己的账号、rmq-proxy.json 和 TLS 文件）覆盖示例。如果你的文件在第一步之前有变化，请重新执行这两条命令。如果已有服务从 {1} 运行，请改为手动复制，并保留它的文件："
"{0} already uses {1}, so copy only the files that are missing there:":
  "{0} 已在使用 {1}，因此只复制那里缺少的文件："
"Of the files that differ, copy those that you changed for {0}, such as rmq-proxy.json. {1}: replace {2} with yours, or remove them.":
  "在有差异的文件中，复制你为 {0} 修改过的那些，如 rmq-proxy.json。{1}：请用你的文件替换 {2}，或删除它们。"
"List the files in which the two conf folders differ:":
  "列出两个 conf 目录中有差异的文件："
"Give the new release the owner of the old one:":
  "把新版本的属主设为与旧版本相同："
"{0} To find them, compare both scripts; the other differences come from the release:":
  "{0}比较两个脚本即可找到这些修改，其余差异来自版本本身："
"Pull the image now, so that no step waits for it:":
  "现在就拉取镜像，以免后面的步骤等待："
"Copy the folder {0} to this host, unless it is already there.":
  "把目录 {0} 复制到本机（已存在则跳过）。"
"-t of the stop command":
  "停止命令的 -t"
"with the options and variables that {0} passes to Compose":
  "使用 {0} 传给 Compose 的参数和变量"
"Stop the service {0}, {1}.{2}":
  "停止服务 {0}，{1}。{2}"
" Run mqshutdown {0} in its container first.":
  "请先在其容器中执行 mqshutdown {0}。"
"Bring up only the service {0}, without its dependencies, {1}.":
  "只启动服务 {0}，不启动其依赖，{1}。"
"How is Compose called in {0}? That is known only when the script runs. Write the call with literal values, and rehearse again for exact commands.":
  "{0} 如何调用 Compose？这要到脚本运行时才能确定。请用字面值写出该调用并重新演练，以得到准确的命令。"
"The runbook does not repeat the value of {0}. Set it in your shell as {1} does.":
  "操作手册不会写出 {0} 的值。请像 {1} 那样在你的 Shell 中设置它。"
"No script shows how Compose is called, so its defaults are assumed":
  "没有脚本表明如何调用 Compose，因此假定使用默认值"
"The Compose call is taken from {0}:{1}":
  "Compose 的调用方式取自 {0}:{1}"
"{0}. This must list the running containers. If it does not, rehearse again with the script that starts them:":
  "{0}。此命令必须列出运行中的容器。否则，请带上启动它们的脚本重新演练："
"Change only the words that differ. {0} stands for other text of the line, which stays as it is.":
  "只修改不同的部分。{0} 代表该行的其他文字，保持不变。"
"{0} other servers":
  "另外 {0} 个服务"
"These lines also apply to {0}, from their next start on. If you have already changed them, leave them as they are.":
  "这些行也会在 {0} 下次启动时对其生效。如果已经改过，请保持不变。"
"This server shares these lines with others. If you changed them for another server, change them back first.":
  "该服务与其他服务共用这些行。如果已为另一个服务改过，请先改回来。"
"in a home folder that the files do not show":
  "位于文件中未写明的主目录"
"on no volume that the files show":
  "不在文件写明的任何卷上"
"mounted at {0}":
  "挂载于 {0}"
"on the pod's volume that is {0}":
  "位于 Pod 的卷（{0}）"
"on the Docker volume {0}, {1}":
  "位于 Docker 卷 {0}，{1}"
"without a name":
  "（匿名）"
"in the folder that {0}:{1} mounts at {2}":
  "位于 {0}:{1} 挂载到 {2} 的目录"
"{0} in the folder of {1}":
  "{1} 所在目录下的 {0}"
"Copy {0} to this host.":
  "把 {0} 复制到本机。"
"its command line":
  "其命令行"
"Run bin/mq{0} of the new release the way you start your other servers, with -c and the path of this host's copy of {1}.":
  "按启动其他服务的方式运行新版本的 bin/mq{0}，并用 -c 指定 {1} 在本机上的拷贝。"
"How are the servers started? Your files include no start script or systemd unit for some servers, so their steps say \"By hand\". To get exact commands, put those files next to the configuration files and rehearse again.":
  "服务是如何启动的？部分服务没有提供启动脚本或 systemd unit，因此其步骤标为“手动操作”。如需准确的命令，请把这些文件放在配置文件旁并重新演练。"
"In which folders is RocketMQ installed? To get exact paths, add your start scripts or systemd units. Otherwise run each \"sh bin/mqadmin\" command in the folder of the new release, and each \"sh bin/mqshutdown\" command in the folder of the running release. If systemd manages a server, stop it with systemctl instead, because systemd may restart it after mqshutdown. The same holds for Docker and Kubernetes.":
  "RocketMQ 安装在哪些目录？要得到准确的路径，请加入启动脚本或 systemd 单元文件。否则，\"sh bin/mqadmin\" 命令要在新版本的目录中执行，\"sh bin/mqshutdown\" 命令要在运行中版本的目录中执行。如果服务由 systemd 管理，请改用 systemctl 停止，因为 systemd 可能在 mqshutdown 之后重启它。Docker 和 Kubernetes 同理。"
"Each unit now names its own release. Once all of them run the new one, update the file that they share:":
  "现在每个 unit 都指定了自己的版本。等它们都运行新版本后，再更新共用的文件："
"Point {0}:{1}, and ROCKETMQ_HOME if it is set, to {2}.":
  "把 {0}:{1} 和 ROCKETMQ_HOME（如已设置）指向 {2}。"
"the folder of the {0} release":
  "{0}版本的目录"
"If {0} contains the path of a release, for example in ROCKETMQ_HOME, change it to the {1} release.":
  "如果 {0} 含有某个版本的路径（例如 ROCKETMQ_HOME），请改为{1}版本。"
"Its configuration moves with the release:":
  "其配置文件随版本一起迁移："
"Put {0} and {1} in place on this host.":
  "把 {0} 和 {1} 放到本机的相应位置。"
"Do not delete or replace {0} after the upgrade. It is the folder of the old release, but the new one still uses {1}.":
  "升级后不要删除或替换 {0}。它是旧版本的目录，但新版本仍在使用 {1}。"
"Which folder has the release that {0} starts? The file does not specify a single folder by a literal path, so the steps ask you to switch it, and sh bin/… has to be run in that folder.":
  "{0} 启动的版本在哪个目录？该文件没有用字面路径指定唯一的目录，因此步骤会要求你自行切换，sh bin/… 也必须在那个目录中执行。"
"What does {0} set? {1} reads it. Put a copy beside the unit and rehearse again.":
  "{0} 设置了什么？{1} 会读取它。请把它的拷贝放在 unit 旁并重新演练。"
"Do not begin yet: user.home in {0} would move from {1} to {2} with the release, and data in default folders would be left behind. Write it as a fixed path.":
  "暂勿开始：{0} 中的 user.home 会随版本从 {1} 变为 {2}，默认目录中的数据将被遗留。请把它写成固定路径。"
"From 5.1.0 on, the Linux start scripts may choose the wrong Java. They look for javac in PATH even if JAVA_HOME is set, and fail if they find no javac.":
  "从 5.1.0 起，Linux 启动脚本可能选错 Java：即使设置了 JAVA_HOME，它们也会在 PATH 中查找 javac，找不到就会失败。"
"the new release":
  "新版本"
"your patched build of {0}":
  "你打过补丁的 {0}"
"the {0} binary release":
  "{0} 二进制发行包"
"{0} To keep using your current Java, remove the call to find_java_home from bin/runbroker.sh and bin/runserver.sh.":
  "{0}如需继续使用当前的 Java，请从 bin/runbroker.sh 和 bin/runserver.sh 中删除对 find_java_home 的调用。"
"Unpack {0} into a separate folder.":
  "把 {0}解压到单独的目录。"
"{0} Make them use JAVA_HOME where it is set, as the old release does:":
  "{0}让它们像旧版本一样，在设置了 JAVA_HOME 时使用它："
"Unpack {0} as {1}. Check that it is in place:":
  "把 {0}解压为 {1}。确认它已就位："
"Update the ConfigMap. No pod restarts:":
  "更新 ConfigMap。不会有 Pod 重启："
"a volume":
  "某个卷"
"{0} on its node":
  "其节点上的 {0}"
"the ConfigMap or Secret {0}":
  "ConfigMap 或 Secret {0}"
"The pod does not read that file, but its copy in {0}. Make the same change there before you continue, and in its manifest if it has one.":
  "Pod 读取的不是该文件，而是它在 {0} 中的拷贝。继续之前请在那里做同样的修改；如果它有清单，也要一并修改。"
"Run this immediately. Kubernetes kills the server {0} s after the last command (terminationGracePeriodSeconds):":
  "请立即执行。上一条命令之后 {0} 秒，Kubernetes 会杀掉该服务（terminationGracePeriodSeconds）："
"Wait until the old {0} is gone:":
  "等待旧的 {0} 消失："
"Wait until Kubernetes has recreated {0}. If it is not found yet, repeat the command:":
  "等待 Kubernetes 重建 {0}。如果还找不到它，请重复此命令："
"Check that it has the {0} image:":
  "确认它使用的是{0}镜像："
"This must show no difference. If it does, for example because Helm or Kustomize adds to these files, make the steps' edits in those sources, and deploy them as usual:":
  "此命令不应显示任何差异。如果有差异（例如 Helm 或 Kustomize 添加了内容），请在那些源文件中完成各步骤的修改，并照常部署："
"Stop the pod of {0}, and keep Kubernetes from recreating it.":
  "停止 {0} 的 Pod，并阻止 Kubernetes 重建它。"
"Let Kubernetes create the pod of {0} from the current manifest.":
  "让 Kubernetes 按当前清单创建 {0} 的 Pod。"
"All pods of {0} share this image. If you have already changed it, leave it as it is.":
  "{0} 的所有 Pod 共用此镜像。如果已经改过，请保持不变。"
"Make sure that the nodes can pull {0}.":
  "确保各节点能拉取 {0}。"
"Set spec.replicas of {0} to {1} in {2}:{3}.":
  "在 {2}:{3} 中把 {0} 的 spec.replicas 设为 {1}。"
"The steps scale {0} down, which deletes its volume claims. Have it retain them; no pod restarts.":
  "后面的步骤会缩容 {0}，从而删除其 PVC。请让它保留 PVC；不会有 Pod 重启。"
"Set whenScaled to Retain in {0}:{1}.":
  "在 {0}:{1} 中把 whenScaled 设为 Retain。"
"This must print Retain:":
  "此命令必须输出 Retain："
"Make it run at boot, like your other start scripts.":
  "让它像其他启动脚本一样开机运行。"
"Create the folders of {0}{1}:":
  "创建 {0} 的目录{1}："
". It keeps its data in {0} (controllerStorePath)":
  "。它的数据保存在 {0}（controllerStorePath）"
"Copy {0} to {1} on this host.":
  "把 {0} 复制到本机的 {1}。"
"The file below takes its Java settings from {0}. Check that they suit a controller.":
  "下面文件中的 Java 设置取自 {0}。请确认它们适合 Controller。"
"The file lacks the options of {0} that may hold secrets{1}. Add those that a controller needs to its JAVA_OPT_EXT, with your values.":
  "该文件不含 {0} 中可能带有密钥的参数{1}。请把 Controller 需要的参数连同你的值加入其 JAVA_OPT_EXT。"
"Give the container {0} of the StatefulSet {1} the new image.":
  "把 StatefulSet {1} 的容器 {0} 换成新镜像。"
"Write the new images into the operator's resources. The operator uses them for pods that it adds.":
  "把新镜像写入 Operator 的资源。Operator 新增 Pod 时会使用它们。"
"Set allowRestart to {0} in {1}:{2}.":
  "在 {1}:{2} 中把 allowRestart 设为 {0}。"
"After a rollback, the NameServers can have addresses that differ from NAMESRV_ADDR in the brokers' StatefulSets. Changing it there restarts the broker.":
  "回滚后，NameServer 的地址可能与 Broker 的 StatefulSet 中的 NAMESRV_ADDR 不同。在那里修改它会重启 Broker。"
"The operator restarts all brokers when a NameServer stops. Turn that off:":
  "NameServer 停止时，Operator 会重启所有 Broker。请关闭此行为："
"Let the operator restart brokers again:":
  "重新允许 Operator 重启 Broker："
"Check that these files are the ones in use":
  "确认这些文件就是正在使用的文件"
"Install the new release":
  "安装新版本"
"Carry over your files from the old release":
  "从旧版本迁移你的文件"
"Carry over your changes to the start scripts":
  "迁移你对启动脚本的修改"
"Set up the new servers":
  "部署新增的服务"
"Keep the volume claims":
  "保留 PVC"
"Give the servers time to shut down":
  "给服务留出关闭的时间"
"Keep each command from stopping other servers":
  "防止命令误停其他服务"
"Before the first rollback":
  "第一次回滚之前"
"When you no longer need the rollback":
  "不再需要回滚时"
"its command":
  "其启动命令"
"an image of {0}":
  "{0} 的镜像"
"the old one":
  "旧镜像"
"{0} with {1}":
  "{0} 改为 {1}"
" In its command, mounts and variables, replace {0}.":
  "在其命令、挂载和变量中，把 {0}。"
" Its command, mounts or variables name {0}: if you adapt such a path to the new image, do so in all of them.":
  "其命令、挂载或变量中含有 {0}：如果要为新镜像调整此类路径，请处处一并调整。"
" Restore {0} wherever you changed it.":
  "在所有改过的地方恢复 {0}。"
"In {0}, set the image of {1} to {2}.":
  "在 {0} 中，把 {1} 的镜像设为 {2}。"
"Can the user of {0} write to the stores? It replaces {1}, and runs as user 3000 with the home folder /home/rocketmq. Check the owner of each store with ls -ldn in its container. If it is another user, change the owner while the server is stopped, or run the container as that user.":
  "{0} 的用户能写入存储目录吗？它将取代 {1}，以用户 3000 运行，主目录为 /home/rocketmq。请在容器中用 ls -ldn 查看每个存储目录的属主。如果是其他用户，请在服务停止期间修改属主，或以该用户运行容器。"
"the image that you build":
  "你自己构建的镜像"
"Are plain_acl.yml, acl/ and tools.yml mounted into the containers? If not, the new image uses Apache's published sample accounts instead. The container that runs mqadmin needs your tools.yml, too.":
  "plain_acl.yml、acl/ 和 tools.yml 是否已挂载到容器中？如果没有，新镜像会使用 Apache 公开的示例账号。运行 mqadmin 的容器也需要你的 tools.yml。"
"Are 2 GiB of heap and 1 GiB of direct memory enough for a broker? Apache's images have these limits since September 2024; older ones took a quarter of the RAM, up to 8 GiB. To keep your sizes, set HEAP_OPTS in the brokers' containers together with the image, for example to -Xms8g -Xmx8g -XX:MaxDirectMemorySize=8g.":
  "2 GiB 堆内存和 1 GiB 直接内存对 Broker 够用吗？Apache 的镜像自 2024 年 9 月起有此限制；更早的镜像使用四分之一的内存，最多 8 GiB。如需保持原有大小，请在更换镜像的同时在 Broker 容器中设置 HEAP_OPTS，例如 -Xms8g -Xmx8g -XX:MaxDirectMemorySize=8g。"
"it is not a POSIX shell script":
  "它不是 POSIX Shell 脚本"
"Run the command at {0}:{1} as you usually do, without starting any other server.":
  "照常执行 {0}:{1} 处的命令，不要启动任何其他服务。"
"How do you start a single server with {0}? No command is given for it, because {1}.":
  "如何用 {0} 只启动一个服务？手册没有给出命令，因为{1}。"
"{0} starts other servers too, so run a copy without their lines.":
  "{0} 还会启动其他服务，因此请运行去掉了那些行的拷贝。"
"it has arguments, loops, functions or ssh":
  "它含有参数、循环、函数或 ssh"
"one line starts several servers":
  "同一行启动了多个服务"
"it stays in the foreground, so another program probably runs it":
  "它在前台运行，很可能由另一个程序调用"
"it also stops, removes or conditionally starts other things":
  "它还会停止、删除或按条件启动其他东西"
"Who updates the template {0}? The steps edit the file that it generated on each host, and the next run of the playbook undoes that. Do not run the playbook until the template and the inventory generate the new settings for every host.":
  "由谁更新模板 {0}？各步骤修改的是它在每台主机上生成的文件，下次运行 playbook 会覆盖这些修改。在模板和 inventory 能为每台主机生成新配置之前，不要运行 playbook。"
"the file generated from the template":
  "由模板生成的文件"
"Do not change the template yet: other hosts may need other settings.":
  "暂时不要修改模板：其他主机可能需要不同的配置。"
"This configuration also applies to {0}, from their next start on. If you have already made this change, leave it as it is.":
  "这份配置也会在 {0} 下次启动时对其生效。如果已经改过，请保持不变。"
"Edit the installed files, not the copies that you gave to the rehearsal. This shows the path of the unit:":
  "请编辑已安装的文件，而不是用于演练的拷贝。此命令显示 unit 的路径："
"systemd kills a broker that has not flushed its store within the stop timeout. Raise it; no restart is needed.":
  "Broker 若未在停止超时内完成刷盘，会被 systemd 杀掉。请调大该超时；无需重启。"
"The unit {0} runs several servers, so systemctl cannot {1} just this one. Do it by hand.":
  "unit {0} 运行了多个服务，systemctl 无法只对这一个执行 {1}。请手动操作。"
"ExecStop of {0} runs mqshutdown, which stops every {1} on this host. Without it, systemd sends SIGTERM to the one server.":
  "{0} 的 ExecStop 会执行 mqshutdown，从而停止本机上的所有 {1}。去掉它之后，systemd 只向这一个服务发送 SIGTERM。"
"Also remove KillMode: the signal has to reach the java process.":
  "同时删除 KillMode：信号必须能到达 java 进程。"
"Can you run each server of {0} in a separate unit? The steps stop one server at a time.":
  "能否把 {0} 的每个服务放在单独的 unit 中运行？各步骤每次只停止一个服务。"
"Where do the {0} run? Your files point to containers, but do not show how these servers start, so their steps say \"By hand\". Add their manifest, Compose file, script or unit, with the command that runs mq{1}, and rehearse again.":
  "{0} 在哪里运行？你的文件涉及容器，但没有表明这些服务如何启动，因此其步骤标为“手动操作”。请补充含有 mq{1} 启动命令的清单、Compose 文件、脚本或 unit，然后重新演练。"
"How do you stop and start the {0} {1}? It has no replicas to scale, so its steps say \"By hand\". Run it as a StatefulSet and rehearse again for exact commands.":
  "如何停止和启动 {0} {1}？它没有可伸缩的副本数，因此其步骤标为“手动操作”。如需准确的命令，请改用 StatefulSet 并重新演练。"
"How many pods does {0} have now? The steps assume {1}, and can remove any others. If that is wrong, set replicas in {2}:{3}, and rehearse again.":
  "{0} 现在有多少个 Pod？各步骤假定为 {1} 个，并可能删除其余的 Pod。如果不符，请在 {2}:{3} 中设置 replicas，再重新演练。"
"How many pods does {0} have now? The steps assume {1}. Keep the autoscaler {2} from changing that number until the last step.":
  "{0} 现在有多少个 Pod？各步骤假定为 {1} 个。在最后一步完成之前，不要让自动伸缩器 {2} 改变这个数量。"
"How do you keep one pod of {0} stopped? Scaling down would stop other groups too, so its steps say \"By hand\". Give each group its own StatefulSets and rehearse again for exact commands.":
  "如何让 {0} 的某一个 Pod 保持停止？缩容会同时停止其他组，因此其步骤标为“手动操作”。如需准确的命令，请让每个组使用自己的 StatefulSet 并重新演练。"
"The container generates this configuration at each start. Make the change in its script, template or variables, so that it reaches only {0}, and deploy it without restarting other servers.":
  "容器在每次启动时生成此配置。请在其脚本、模板或变量中修改，使改动只作用于 {0}，并在部署时不要重启其他服务。"
"the generated configuration":
  "生成的配置"
"Which image replaces {0} in {1}? The steps need an image of {2} whose user can write to the stores, and your files do not show that one exists. Rehearse again with --image {3}=IMAGE.":
  "用哪个镜像取代 {1} 中的 {0}？各步骤需要一个 {2} 的镜像，其用户须能写入存储目录，而你的文件没有表明存在这样的镜像。请加上 --image {3}=IMAGE 重新演练。"
"Where is mqshutdown in the containers of {0}? The steps need it to stop a {1} cleanly. Make the command in {2} run mq{3} from a folder that is the same in the old and the new image, such as $ROCKETMQ_HOME/bin, and rehearse again.":
  "{0} 的容器中 mqshutdown 在哪里？各步骤需要它来正常停止 {1}。请让 {2} 中的命令从新旧镜像中相同的目录（如 $ROCKETMQ_HOME/bin）运行 mq{3}，然后重新演练。"
"Which addresses do the pods of NameServers and brokers have? The operator gives them no DNS names, and a restart can change them. The commands look them up. For anything else, read them from kubectl get pods -o wide.":
  "NameServer 和 Broker 的 Pod 地址是什么？Operator 不给它们分配 DNS 名称，重启后地址可能变化。命令会自行查询这些地址。其他场合请用 kubectl get pods -o wide 查看。"
"Which host runs {0}? No file names it, so the steps say \"On {1}\". Rehearse again with --host {2}=HOST.":
  "{0} 在哪台主机上运行？没有文件写明，因此步骤中写作“在 {1} 上”。请加上 --host {2}=HOST 重新演练。"
"What is the brokerName of {0}? {1} does not set it. Add the name that mqadmin clusterList shows, and rehearse again.":
  "{0} 的 brokerName 是什么？{1} 没有设置它。请补上 mqadmin clusterList 显示的名称，然后重新演练。"
"What is {0} in {1}:{2}? Its value is filled in when the server starts. Rehearse again with a copy that has the value itself.":
  "{1}:{2} 中的 {0} 是什么？它的值在服务启动时才填入。请用写有实际值的拷贝重新演练。"
"Is {0} the file of the NameServer {1}? It names no host, so it was matched with namesrvAddr by position. If not, rehearse again with --host {2}=HOST.":
  "{0} 是 NameServer {1} 的配置文件吗？该文件没有写明主机，因此按顺序与 namesrvAddr 对应。如果不是，请加上 --host {2}=HOST 重新演练。"
"Which settings do the controllers have? No file was given for them, so the steps assume the default data folder. Rehearse again with --controller FILES.":
  "Controller 的配置是什么？没有提供它们的文件，因此各步骤假定使用默认数据目录。请加上 --controller FILES 重新演练。"
"In whose home folder do the servers without {0} keep their data? Set {1} to the folder that is in use, and rehearse again.":
  "未设置 {0} 的服务把数据保存在谁的主目录中？请把 {1} 设为正在使用的目录，然后重新演练。"
"Where are the configuration files on their hosts? Some commands need their paths. Add the scripts or units that name them with -c, and rehearse again.":
  "配置文件在各主机上的什么位置？有些命令需要它们的路径。请补充用 -c 指定它们的脚本或 unit，然后重新演练。"
" In a container, mqshutdown {0} makes it flush its data first.":
  "在容器中，mqshutdown {0} 会让它先刷盘。"
"Stop {0} in a way that keeps its platform from starting it again.{1}":
  "停止 {0}，并确保所在平台不会再次启动它。{1}"
"Start {0} the way you usually do, with the same volumes or folders.":
  "照常启动 {0}，使用相同的卷或目录。"
"Give {0} the image or folder of the {1} release.":
  "让 {0} 使用{1}版本的镜像或目录。"
"in a place that the files do not show":
  "位于文件中未写明的位置"
"In {0}:{1}, {2}":
  "在 {0}:{1} 中，{2}"
"Kubernetes restarts all pods of {0} when their image or command changes. With OnDelete, each takes the change only when it is deleted:":
  "镜像或命令变化时，Kubernetes 会重启 {0} 的所有 Pod。使用 OnDelete 后，每个 Pod 只在被删除时才应用变更："
"Applying the manifest would undo that, so change it too.":
  "应用清单会撤销此设置，因此也要修改清单。"
"replace the whole updateStrategy of {0} with { type: OnDelete }.":
  "把 {0} 的整个 updateStrategy 替换为 { type: OnDelete }。"
"Turn rolling updates of {0} back on:":
  "重新开启 {0} 的滚动更新："
"restore the updateStrategy of {0}, and apply the manifest.":
  "恢复 {0} 的 updateStrategy，并应用清单。"
"Fill in what is in angle brackets (see \"Open decisions\"), and run{0}: {1}":
  "填写尖括号中的内容（见“待决事项”），然后执行{0}：{1}"
" A rehearsal on the reference server cannot show them.":
  "在参考实现上演练无法暴露这些问题。"
"{0}.{1} The most serious ones follow.":
  "{0}。{1}最严重的如下。"
"Known issue in {0}: {1}":
  "{0} 的已知问题：{1}"
"Before the upgrade":
  "升级前"
"After the upgrade":
  "升级后"
"Proxies are not included in a rehearsal: {0}. The proxy of a broker with --enable-proxy restarts with it, and reads conf/rmq-proxy.json of the release that runs, unless -pc names a file.":
  "演练不包括 Proxy：{0}。带 --enable-proxy 的 Broker 重启时其 Proxy 也会重启；除非用 -pc 指定文件，Proxy 读取所运行版本的 conf/rmq-proxy.json。"
"{0}:{1} was {2}: {3}.":
  "{0}:{1} {2}：{3}。"
"not followed":
  "未能解析"
"left out":
  "已被略过"
"The reference server runs without {0}.":
  "参考实现不使用 {0}。"
"RocketMQ reads its files as ISO-8859-1, so it sees different characters in names such as {0}. The text shows these names as you wrote them. Commands use printf to spell them as RocketMQ sees them, and assume a UTF-8 locale.":
  "RocketMQ 按 ISO-8859-1 读取文件，因此在 {0} 这类名称中看到的是另一些字符。正文按你的写法显示这些名称；命令则用 printf 拼出 RocketMQ 看到的形式，并假定 locale 为 UTF-8。"
"Start each server as the user who ran it before. A different user has a different home folder, and changes the owner of store files.":
  "请用原来的用户启动每个服务。换用户会改变主目录和存储文件的属主。"
"Find the current controller leader with mqadmin getControllerMetaData. If it is not the same as in the rehearsal, change the order so that the leader is last.":
  "请用 mqadmin getControllerMetaData 查看当前的 Controller Leader。如果与演练时不同，请调整顺序，把 Leader 放在最后。"
"The controllers assign the roles, so your masters may differ from those in the rehearsal. Find the current master of each group with mqadmin getSyncStateSet. If it is a different broker, swap the two brokers in every step, including the rollback.":
  "角色由 Controller 分配，因此你的 Master 可能与演练时不同。请用 mqadmin getSyncStateSet 查看每个 Broker 组当前的 Master。如果是另一个 Broker，请在每一步（包括回滚）中对调这两个 Broker。"
" as {0}":
  "（作为 {0}）"
"This rehearsal runs the reference server{0}, not Apache RocketMQ. To rehearse with Apache RocketMQ{1}, run:":
  "本次演练运行的是参考实现{0}，不是 Apache RocketMQ。如需用 Apache RocketMQ 演练{1}，请执行："
" (replace YOUR_RELEASE with the release that you run)":
  "（请把 YOUR_RELEASE 换成当前运行的版本）"
"{0} runs {1}, not {2}":
  "{0} 运行的是 {1}，而不是 {2}"
"; and {0} more":
  "；以及另外 {0} 个"
"Do your servers run the releases that this plan starts from? By your files, {0}{1}. Correct --from, choose another --goal, or bring these servers to that release first.":
  "你的服务运行的是本方案的起始版本吗？根据你的文件，{0}{1}。请更正 --from、另选 --goal，或先把这些服务升到该版本。"
"Which release do you upgrade to? --to names no Apache release, so the steps are written for {0}. Rehearse again with --to RELEASE.":
  "要升级到哪个版本？--to 没有指定 Apache 版本，因此步骤按 {0} 编写。请加上 --to RELEASE 重新演练。"
"Nothing was rehearsed: this is a dry run, which starts no server.":
  "未做任何演练：这是 --dry-run，不会启动任何服务。"
"During the rollback, writes to a group stopped for up to {0}.":
  "回滚期间，单个组的写入最长中断了 {0}。"
"A failover can lose acknowledged messages, as the old settings allowed.":
  "主备切换可能丢失已确认的消息，原有配置也是如此。"
"--accept: only the doctor reads {0}. Errors must be fixed before an upgrade.":
  "--accept：{0} 仅对 doctor 有效。升级前必须修正错误。"
"Accepted, {0} ({1}): {2}":
  "已接受 {0}（{1}）：{2}"
"--accept: {0} matches nothing in this upgrade. Correct or remove the entry.":
  "--accept：{0} 与本次升级的任何事项都不匹配。请更正或删除该条目。"
"the rollback":
  "回滚"
"your own messages (--store)":
  "你自己的消息（--store）"
"all {0} steps":
  "全部 {0} 步"
"{0} of the {1} steps":
  "{1} 步中的 {0} 步"
" and ":
  " 和 "
"the steps from {0} on":
  "从第 {0} 步起的步骤"
"the runbook's commands, with your scripts, units, images or manifests":
  "操作手册中的命令，以及你的脚本、unit、镜像或清单"
"your clients and proxies":
  "你的客户端和 Proxy"
"Rehearsed on this machine, with {0}: {1}.":
  "已在本机用 {0} 演练：{1}。"
"Not rehearsed: {0}.":
  "未演练：{0}。"
"the reference server":
  "参考实现"
"{0}, after the rollback":
  "{0}（回滚后）"
"{0} lost.":
  "丢失了 {0}。"
"Consumers did not receive {0}.":
  "消费者没有收到 {0}。"
"The trial election or the rollback lost {0}.":
  "选举试验或回滚丢失了 {0}。"
"The rollback lost {0}.":
  "回滚丢失了 {0}。"
"Messages from your stores were lost: {0}.":
  "你的存储目录中有消息丢失：{0}。"
"Pending messages from your stores were not delivered: {0}.":
  "你的存储目录中有待处理的消息未被投递：{0}。"
"{0} failed: see below.":
  "{0}未通过，见下文。"
"No acknowledged message was lost.":
  "没有丢失已确认的消息。"
"The steps lost no acknowledged message.":
  "各步骤本身没有丢失已确认的消息。"
"All {0} steps succeeded.":
  "全部 {0} 步均成功。"
"Deliberate data loss: {0}":
  "有意造成的数据丢失：{0}"
"Your messages: all {0} bytes of the log of {1} are in the log of the master of {2}.":
  "你的消息：{1} CommitLog 的全部 {0} 字节都在 {2} 的 Master 的 CommitLog 中。"
"Your messages: of the {0} bytes of the log of {1}, the master of {2} has the first {3}{4}.":
  "你的消息：{1} 的 CommitLog 共 {0} 字节，{2} 的 Master 有其中的前 {3} 字节{4}。"
", because this plan starts with empty stores":
  "，因为本方案从空的存储目录开始"
"Required checks had no evidence: {0}.":
  "以下必需的检查没有证据：{0}。"
"Failed check {0}: {1}":
  "未通过的检查 {0}：{1}"
"step {0} of {1}":
  "第 {0} 步（共 {1} 步）"
"You stopped the rehearsal after {0}.":
  "你在{0}之后停止了演练。"
"The rehearsal stopped before {0}, because the step is unsafe or its preconditions are not met: {1}":
  "演练在{0}之前停止，因为该步骤不安全或前提条件不满足：{1}"
"The upgrade failed at {0}: {1}":
  "升级在{0}失败：{1}"
"Writes stopped as planned, for less than {0}.":
  "写入按计划中断，时间不到 {0}。"
"Writes were never interrupted.":
  "写入从未中断。"
" and did not resume":
  "，且没有恢复"
"{0}{1} for {2}{3}":
  "{0}{1} {2}{3}"
" stopped":
  " 中断了"
"Writes to {0}.":
  "写入中断时间：{0}。"
", to ":
  "，"
"When you run the steps by hand, expect writes to a group to stop for {0}.":
  "人工执行这些步骤时，预计一个 Broker 组的写入会中断 {0}。"
"The rollback failed: {0}":
  "回滚失败：{0}"
"no acknowledged message was lost":
  "没有丢失已确认的消息"
"{0} lost":
  "丢失了 {0}"
"Rollback: the original releases and settings were restored in {0}, and {1}.":
  "回滚：已恢复原来的版本和配置，用时 {0}，{1}。"
"{0} stored without enough replicas":
  "{0} 条已存储但副本不足"
"{0} refused during planned downtime":
  "{0} 条在计划停机期间被拒绝"
"{0} refused outside planned downtime":
  "{0} 条在计划停机之外被拒绝"
"{0} timed out (the broker stored {1} of the timed-out messages anyway)":
  "{0} 条超时（其中 {1} 条仍被 Broker 存储）"
" The other {0} ended as follows: {1}.":
  "其余 {0} 条的结果：{1}。"
"without duplicates":
  "没有重复"
"including {0}":
  "其中有 {0}"
"\"Stored without enough replicas\" means that the master stored the message, but returned SLAVE_NOT_AVAILABLE or a flush timeout. A synchronous master does that while its slave is stopped, so expect it in production too. In a rehearsal, it also happens in the first seconds, until the slave has connected.":
  "“已存储但副本不足”指 Master 存储了消息，但返回了 SLAVE_NOT_AVAILABLE 或刷盘超时。同步复制的 Master 在 Slave 停止期间就会如此，生产环境中也会出现。在演练的最初几秒，Slave 尚未连接时也会如此。"
"\"Timed out\" means that the send got no response, for example because its broker stopped. A producer that retries such a send can create a duplicate.":
  "“超时”指发送没有得到响应，例如因为 Broker 已停止。生产者重试这类发送可能产生重复消息。"
", including some that were not acknowledged":
  "，包括一些未被确认的消息"
"Of {0} messages sent, {1} were acknowledged.{2}":
  "共发送 {0} 条消息，{1} 条得到确认。{2}"
"The brokers stored {0} of the {1} messages{2}. Consumers received {3}, {4}.":
  "Broker 存储了 {1} 条消息中的 {0} 条{2}。消费者收到 {3} 条，{4}。"
"{0} and {1} were acknowledged as well, and checked when due.":
  "另有 {0}和 {1}得到确认，并在到期时做了检查。"
"No delayed messages were sent, because {0}.":
  "没有发送延迟消息，原因：{0}。"
"{0} messages of the production workload were acknowledged as well, and checked.":
  "生产型负载另有 {0} 条消息得到确认，并已检查。"
"The production workload had these kinds: {0}. --without leaves out those that you do not use.":
  "生产型负载包含以下种类：{0}。可用 --without 排除你不使用的种类。"
"Topics with a message type trigger the known issue {0} on this release. If yours have none, pass --without typed-topics.":
  "在此版本上，带消息类型的 Topic 会触发已知问题 {0}。如果你的 Topic 都没有消息类型，请加上 --without typed-topics。"
"No topic had a message type, because your files have no Proxy. If one of yours has, these results do not hold: see the known issue {0}.":
  "你的文件中没有 Proxy，因此所有 Topic 都未设置消息类型。如果你有带消息类型的 Topic，这些结果不适用：请参阅已知问题 {0}。"
"The kind {0} was not tested, because the lab cannot use it with {1}.":
  "未测试种类 {0}，因为在 {1} 下无法使用它。"
"delivered: {0}{1}":
  "已投递：{0}{1}"
", of which {0} more than once":
  "，其中 {0} 条不止一次"
"still waiting: {0}{1}":
  "仍在等待：{0}{1}"
", in a group that no longer runs: deliver them before you retire it":
  "，所在 Broker 组已不再运行：请在下线前投递完"
"abandoned because no producer answered: {0}":
  "因生产者没有应答而放弃：{0}"
"due and not delivered: {0}":
  "已到期但未投递：{0}"
"lost: {0}{1}":
  "丢失：{0}{1}"
"Pending messages in the store of {0}: {1}; {2}.":
  "{0} 的存储目录中待处理的消息：{1}；{2}。"
"Conversion of {0} verified: {1}.":
  "{0} 的转换已通过校验：{1}。"
"in normal operation":
  "正常运行时即可发生"
"when {0}":
  "触发条件：{0}"
"This upgrade adds a way to lose messages on {0}, {1}. {2}":
  "本次升级会在 {0} 上引入一种丢消息的情形，{1}。{2}"
"There is no workaround.":
  "没有规避办法。"
"Known issues that this upgrade adds":
  "本次升级引入的已知问题"
"While a slave is stopped, its SYNC_MASTER stores messages but returns SLAVE_NOT_AVAILABLE or FLUSH_SLAVE_TIMEOUT. If applications retry those sends, consumers receive duplicates.":
  "Slave 停止期间，其 SYNC_MASTER 会存储消息，但返回 SLAVE_NOT_AVAILABLE 或 FLUSH_SLAVE_TIMEOUT。如果应用重试这些发送，消费者会收到重复消息。"
"Applications must list all NameServers: {0}.":
  "应用必须配置所有 NameServer：{0}。"
"You do not need to upgrade client libraries. Applications must retry failed sends, because a client can take 30 s to refresh its routes after a master starts.":
  "无需升级客户端库。应用必须重试失败的发送，因为 Master 启动后，客户端可能要 30 秒才会刷新路由。"
"This rehearsal did not test Apache's clients. Switchlab has separate failover tests for the clients Java 4.9.7, Java 5.3.3 and Go 2.1.2.":
  "本次演练没有测试 Apache 的客户端。Switchlab 另有针对 Java 4.9.7、Java 5.3.3 和 Go 2.1.2 客户端的主备切换测试。"
"Back up":
  "备份"
"Check the network and the applications":
  "检查网络和应用"
"Prepare the files that the steps install":
  "预备各步骤要安装的文件"
"Just before step 1: check that the prepared files are current":
  "即将执行第 1 步时：确认预备的文件没有过时"
"Check that mqadmin works. This must list every broker:":
  "确认 mqadmin 可用。此命令必须列出每个 Broker："
"If a slave is behind, keep waiting as long as its lag shrinks. If the lag does not shrink, read the slave's store.log, and check that the slave can reach the master's HA port.":
  "如果 Slave 落后，只要差距在缩小就继续等待。如果差距不缩小，请查看 Slave 的 store.log，并确认它能访问 Master 的 HA 端口。"
"Check controllerAddr, and that the controllers have a leader. Read broker.log.":
  "检查 controllerAddr，并确认 Controller 有 Leader。查看 broker.log。"
"The process or container of {0} has exited.":
  "{0} 的进程或容器已退出。"
"Keep waiting as long as the server still writes to its log file. Do not use kill -9.":
  "只要该服务还在写日志文件，就继续等待。不要使用 kill -9。"
" A clean shutdown {0}.":
  "正常关闭时会{0}。"
"{0} It is killed if it takes more than {1} s ({2}).{3}":
  "{0}如果超过 {1} 秒（{2}），它会被强制杀掉。{3}"
"Keep waiting if that limit has not passed. If it was killed, start it on the same release so that it recovers its data. Then raise the limit, and repeat the step.":
  "如果尚未到达该时限，请继续等待。如果它被强制杀掉，请用同一版本启动它以恢复数据，然后调大时限并重做本步骤。"
"{0} If a broker is missing from the list, check its namesrvAddr.":
  "{0}如果列表中缺少某个 Broker，请检查它的 namesrvAddr。"
"Another server of the same kind as {0} responds to mqadmin without an error.":
  "与 {0} 同类的另一个服务能正常响应 mqadmin。"
"Repeat the command that forbids writes, and read its output.":
  "重新执行禁止写入的命令，并查看其输出。"
"Something is still writing: a producer with a stale route, a probe, consumer retries, or timer messages. Stop it, or roll back. Do not continue.":
  "仍有写入：可能来自持有旧路由的生产者、探测程序、消费重试或定时消息。请停止它，或者回滚。请勿继续。"
"On the master of {0} (BID 0), both numbers of every scheduleMessageOffset row are equal, and for each folder N in consumequeue/{1} of its store there is a row scheduleMessageOffset_N+1: a delay level has none before its first delivery. Its commitLogMaxOffset stays the same for twice transactionCheckInterval, because each check writes the open transactions again.":
  "在 {0} 的 Master（BID 0）上，每个 scheduleMessageOffset 行的两个数字相等，并且其存储目录的 consumequeue/{1} 下每个目录 N 都有对应的 scheduleMessageOffset_N+1 行：延迟级别在首次投递前没有这一行。其 commitLogMaxOffset 在两倍 transactionCheckInterval 的时间内保持不变，因为每次回查都会重写未决事务。"
"Keep waiting, and keep transactional producers running. Delayed messages and retries wait for up to the longest messageDelayLevel, 2 hours by default. Do not continue: they would be lost with the store.":
  "继续等待，并保持事务生产者运行。延迟消息和重试消息最长要等到最大的 messageDelayLevel，默认 2 小时。请勿继续：它们会随存储目录一起丢失。"
"Every replica of {0} prints \"Diff Total: 0\". The total does not include broadcasting consumers, or a topic that a consumer group has never read on this broker or no longer subscribes to.":
  "{0} 的每个副本都输出 \"Diff Total: 0\"。该总数不包括广播消费者，也不包括消费者组从未在此 Broker 上读取过或已不再订阅的 Topic。"
"Keep waiting while the backlog shrinks. Otherwise start the consumers that are missing.":
  "只要堆积在减少就继续等待。否则请启动缺少的消费者。"
"All replicas of {0} have the same commitLogMaxOffset.":
  "{0} 的所有副本的 commitLogMaxOffset 相同。"
"MasterAddr is {0}.":
  "MasterAddr 是 {0}。"
"Start no other broker of the group. {0} If its address is listed under two broker ids, it has run on two stores. {1}":
  "不要启动该 Broker 组的其他 Broker。{0}如果它的地址出现在两个 Broker id 下，说明它曾在两个存储目录上运行。{1}"
"{0} is listed as InSyncReplica (not NotInSyncReplica), with alive=true.":
  "{0} 被列为 InSyncReplica（而不是 NotInSyncReplica），且 alive=true。"
"A majority of the controllers must be running and able to reach each other. {0}":
  "必须有多数 Controller 在运行且能互相访问。{0}"
"{0} lists every account of plain_acl.yml as a user, including those that you added.":
  "{0} 把 plain_acl.yml 的每个账号都列为用户，包括你新增的账号。"
"The broker has read an outdated file. Copy the current account files into the conf folder of the new release, and restart the broker. Do not upgrade another one before that.":
  "该 Broker 读到的是过时的文件。请把当前的账号文件复制到新版本的 conf 目录，然后重启它。在此之前不要升级其他 Broker。"
"The configuration of {0} does not have asyncLearner=true.":
  "{0} 的配置中没有 asyncLearner=true。"
"config/topics.json and config/subscriptionGroup.json in the store of {0} have all topics and consumer groups.":
  "{0} 的存储目录中，config/topics.json 和 config/subscriptionGroup.json 包含所有 Topic 和消费者组。"
"The folder commitlog in the store of {0} is empty.":
  "{0} 的存储目录中，commitlog 目录为空。"
"The store of {0} has a folder dledger-… with files in data.":
  "{0} 的存储目录中有 dledger-… 目录，且其 data 下有文件。"
"The store of {0} has no folder dledger-….":
  "{0} 的存储目录中没有 dledger-… 目录。"
"The store of {0} has neither epochFileCheckpoint nor epochFileCheckpoint.bak.":
  "{0} 的存储目录中既没有 epochFileCheckpoint，也没有 epochFileCheckpoint.bak。"
"removes the file abort from the store":
  "删除存储目录中的 abort 文件"
"logs \"Shutdown hook over\" in broker.log":
  "在 broker.log 中记录 \"Shutdown hook over\""
"Read the server's log in {0}.":
  "请查看 {0} 中该服务的日志。"
"Check that {0}.":
  "请确认：{0}。"
"Do not begin yet: the steps run files that can delete the data of a server: {0}. Remove those lines, and rehearse again.":
  "暂勿开始：各步骤要运行的文件可能删除服务的数据：{0}。请删除这些行，然后重新演练。"
"Do not begin yet: systemd deletes this data when it stops the unit, because of PrivateTmp, DynamicUser or RuntimeDirectory: {0}. Let consumers read all its messages, and configure a folder that stays.":
  "暂勿开始：由于 PrivateTmp、DynamicUser 或 RuntimeDirectory，systemd 停止 unit 时会删除这些数据：{0}。请让消费者读完其中的消息，并配置一个持久的目录。"
", and without the settings that the steps add ({0})":
  "，而且缺少各步骤添加的配置（{0}）"
"Name the release separately for each server and rehearse again":
  "请为每个服务单独指定版本并重新演练"
"Pause node maintenance and autoscaling during the upgrade":
  "请在升级期间暂停节点维护和自动伸缩"
"Can you rule out an unplanned restart of {0}? From the switch of {1} on, it would start the new release out of order{2}. {3}, or accept the risk.":
  "能否排除 {0} 意外重启的可能？从切换 {1} 起，它一旦重启就会提前运行新版本{2}。{3}，或接受此风险。"
"Change the files of {0}":
  "更换 {0} 的文件"
"Revert the files of {0}":
  "还原 {0} 的文件"
"See the runbook for the whole cluster for the rest.":
  "其余内容见整个集群的操作手册。"
"Step {0} is done on {1}.":
  "第 {0} 步已在 {1} 上完成。"
"All steps up to {0} are done on the other hosts.":
  "第 {0} 步及之前的步骤已在其他主机上完成。"
"Step {0} is undone on {1}.":
  "第 {0} 步已在 {1} 上撤销。"
"All steps from {0} on are undone on the other hosts.":
  "从第 {0} 步起的步骤已在其他主机上撤销。"
" ({0} in your files)":
  "（即你提供的 {0}）"
"Create":
  "创建"
"Edit":
  "编辑"
"Leave {0} as it is.":
  "保持 {0} 不变。"
"Remove these lines from {0}:":
  "从 {0} 中删除这些行："
"Edit {0} as shown. If the file already has a line for the same key, replace it:":
  "按如下所示编辑 {0}。如果文件中已有同名配置项，请替换那一行："
"This must print only PASS. After FAIL, prepare the copy of that file again, and repeat this:":
  "此命令必须只输出 PASS。出现 FAIL 时，请重新预备该文件的拷贝，再执行一次："
"Prepare a copy of {0}. Only these keys may differ: {1}.":
  "预备 {0} 的拷贝。只有这些配置项可以不同：{1}。"
"Install the prepared copy of {0}:":
  "安装预备好的 {0}："
"Revert the changes in {0}:":
  "撤销对 {0} 的修改："
"Or run:":
  "或执行："
"On {0}:":
  "在 {0} 上："
"line {0} to {1}":
  "第 {0} 行改为 {1}"
"In {0}, set {1}":
  "在 {0} 中，把{1}"
"Set in {0}: {1}":
  "在 {0} 中设置：{1}"
"Remove {0} from {1}{2}":
  "从 {1} 中删除 {0}{2}"
", and set: {0}":
  "，并设置：{0}"
"{0} in {1}":
  "{1} 中的 {0}"
"On {0}, {1}":
  "在 {0} 上，{1}"
"{0} and {1}":
  "{0} 和 {1}"
"Do not begin yet: the new release starts in a different working folder, so it will not find the data at these relative paths: {0}. Replace them with absolute paths.":
  "暂勿开始：新版本从另一个工作目录启动，因此找不到这些相对路径下的数据：{0}。请改为绝对路径。"
"Do not begin yet: these NameServers may not find the data of the controller that moves into them, and would start it empty: {0}. Set controllerStorePath in the controller's file to the absolute path of its present folder. If they run in containers, mount the same volume there in both.":
  "暂勿开始：这些 NameServer 可能找不到迁入的 Controller 的数据，会以空数据启动它：{0}。请在 Controller 的配置文件中把 controllerStorePath 设为它当前目录的绝对路径。如果它们运行在容器中，请在两个容器的该路径上挂载同一个卷。"
"Do not begin yet: this data is on a hostPath volume, and the manifest does not pin its pod to one node: {0}. On another node, the server starts with an empty store. Find the current node with kubectl get pods -o wide, and add a nodeSelector with its kubernetes.io/hostname. Applying that restarts the pod.":
  "暂勿开始：这些数据在 hostPath 卷上，而清单没有把 Pod 固定到一个节点：{0}。在其他节点上，服务会以空的存储目录启动。请用 kubectl get pods -o wide 查看当前节点，并用其 kubernetes.io/hostname 添加 nodeSelector。应用该修改会重启 Pod。"
"Do not begin yet: the files do not show where these containers keep their data: {0}. It is in the home folder of the image's user, and a new container starts with an empty store if that is on no volume, or if its image has another user. Find the current folders (mqadmin getBrokerConfig shows those of a broker), write them into the configurations ({1}), and rehearse again.":
  "暂勿开始：文件没有表明这些容器把数据保存在哪里：{0}。数据在镜像用户的主目录中；如果该目录不在卷上，或新镜像的用户不同，新容器会以空的存储目录启动。请找到当前的目录（Broker 可用 mqadmin getBrokerConfig 查看），写入配置（{1}），然后重新演练。"
"all data of {0} after the step that stops it, because it has no replica":
  "{0} 的全部数据（它没有副本；请在停止它的步骤之后复制）"
"Copy {0}: {1}":
  "复制 {0}：{1}"
"As a precaution, back up the topics and consumer offsets of {0}:":
  "以防万一，备份 {0} 的 Topic 和消费位点："
"{0} in the container, {1}":
  "容器中的 {0}，{1}"
"Which host paths replace the angle brackets in the commands for {0} (step {1})? Its own store is {2}; the files do not show the other paths on its host.":
  "{0} 的命令（第 {1} 步）中的尖括号应替换为哪些宿主机路径？它自己的存储目录是 {2}；文件没有表明其宿主机上的其他路径。"
"docker inspect lists the Source of each mount of the container.":
  "docker inspect 会列出容器每个挂载的 Source。"
"Run those commands in a pod that mounts the volume.":
  "请在挂载了该卷的 Pod 中执行这些命令。"
"Where is the store of {0} on its host (step {1})? The files show only {2} in the container, {3}. {4}":
  "{0} 的存储目录在宿主机上的什么位置（第 {1} 步）？文件只表明它是容器中的 {2}，{3}。{4}"
"Verdict":
  "结论"
"Open decisions":
  "待决事项"
"Preparation, without downtime":
  "准备工作（不停机）"
"Fix these files first, and restart their servers one at a time":
  "请先修复这些文件，并逐个重启相应的服务"
"Notes":
  "注意事项"
"Maintenance window":
  "维护窗口"
"Verification":
  "验证"
"Rollback":
  "回滚"
"This runbook keeps the release, {0}.":
  "本操作手册保持版本 {0} 不变。"
"This runbook upgrades from {0} to {1}.":
  "本操作手册从 {0} 升级到 {1}。"
"Release":
  "版本"
"This is the only group, so the whole cluster refuses writes meanwhile.":
  "这是唯一的 Broker 组，因此在此期间整个集群都拒绝写入。"
"Meanwhile, producers send to the other groups, provided that those groups also have the topic.":
  "在此期间，生产者会发往其他 Broker 组，前提是那些 Broker 组也有该 Topic。"
"None of the steps below stops writes.":
  "以下步骤都不会中断写入。"
"Downtime begins: writes to {0} stop with this step.":
  "停机开始：{0} 的写入从本步骤起中断。"
"Reads from {0} stop with this step.":
  "{0} 的读取从本步骤起中断。"
"No rollback from here on":
  "从这里起无法回滚"
"Data loss":
  "数据丢失"
"Downtime ends: {0} accepts writes again after this step.":
  "停机结束：本步骤之后 {0} 恢复写入。"
"In the lab, which did not run these commands":
  "演练环境（未执行上述命令）"
"Step {0}. {1}":
  "第 {0} 步：{1}"
"Steps {0} to {1}. {2}":
  "第 {0} 至 {1} 步：{2}"
"Only if":
  "前提条件"
"Roll back if you cannot fix the cause.":
  "如果无法排除原因，请回滚。"
"Expect":
  "预期结果"
" There is no rollback past step {0}.":
  "第 {0} 步之后无法回滚。"
"The entries below undo the steps in reverse order. Skip the entries for steps that you never started, and carry out all the others. If a step failed, skip the checks before its own entry.{0}":
  "以下各项按相反的顺序撤销各步骤。跳过从未开始的步骤，其余各项都要执行。如果某一步失败了，请跳过它对应那一项的前提检查。{0}"
"A rollback can lose data":
  "回滚可能丢失数据"
"Open this only to roll back":
  "仅在需要回滚时展开"
"{0} (undoes step {1})":
  "{0}（撤销第 {1} 步）"
"{0} (undoes steps {1} to {2})":
  "{0}（撤销第 {1} 至 {2} 步）"
"this data is not on a volume, and is deleted with its container":
  "这些数据不在卷上，会随容器一起删除"
"Let consumers read all its messages, and mount a volume there.":
  "请让消费者读完其中的消息，并在那里挂载一个卷。"
"Find the volume's name with docker inspect, and write it in front of the path, as in -v NAME:/path.":
  "请用 docker inspect 查出卷名，并写在路径之前，如 -v NAME:/path。"
"For one container at a time: stop it, copy the folder out with docker cp, and mount the copy at the same path.":
  "每次处理一个容器：停止它，用 docker cp 复制出该目录，再把拷贝挂载到同一路径。"
"this data is in memory or in a container with --rm, and is deleted as soon as the container stops":
  "这些数据在内存中或在带 --rm 的容器中，容器一停止就会被删除"
"Do not stop it yet. {0}":
  "暂时不要停止它。{0}"
"this data is at a relative path, below the image's working folder, which no volume keeps across images":
  "这些数据位于镜像工作目录下的相对路径，更换镜像后没有卷会保留它"
"Find the folder in the container, put it on a volume, and write its absolute path into the configuration.":
  "请在容器中找到该目录，把它放到卷上，并把绝对路径写入配置。"
"this data is on an anonymous volume, and the new container gets another, empty one":
  "这些数据在匿名卷上，新容器会得到另一个空卷"
"this data is on an anonymous volume, which Docker deletes when it stops a container with --rm":
  "这些数据在匿名卷上，Docker 停止带 --rm 的容器时会删除该卷"
"Before you stop it, keep the volume in use with docker create --volumes-from CONTAINER IMAGE. {0}":
  "停止它之前，请用 docker create --volumes-from CONTAINER IMAGE 保持对该卷的占用。{0}"
"the name of this volume or host folder depends on the release or on each run of the script, so the new container may get an empty one":
  "该卷或宿主机目录的名称随版本或脚本的每次运行而变，新容器可能得到一个空的"
"Write the name that docker inspect shows for the running container into the file.":
  "请把 docker inspect 对运行中容器显示的名称写入文件。"
"this data is on an inline CSI volume or in a folder that is named after its pod, and a recreated pod may get an empty one":
  "这些数据在内联 CSI 卷上或以 Pod 命名的目录中，重建的 Pod 可能得到一个空的"
"Let consumers read all its messages, and mount a volume claim there, without such a subPathExpr.":
  "请让消费者读完其中的消息，并在那里挂载 PVC，不要使用这样的 subPathExpr。"
"the steps scale down a StatefulSet with whenScaled: Delete, which deletes the volume claim with this data":
  "各步骤会缩容带有 whenScaled: Delete 的 StatefulSet，从而删除存有这些数据的 PVC"
"Before step 1: {0} {1}":
  "第 1 步之前：{0}{1}"
"Set whenScaled to Retain and apply the manifest first, as the preparation shows.":
  "请按准备工作所示，先把 whenScaled 设为 Retain 并应用清单。"
"Mount a persistent volume there.":
  "请在那里挂载持久卷。"
"Assuming that the image has the home folder of apache/rocketmq, {0} Run \"echo $HOME\" in the container. Only if it prints /home/rocketmq: {1}":
  "假定镜像的主目录与 apache/rocketmq 相同，则{0} 请在容器中执行 \"echo $HOME\"。仅当它输出 /home/rocketmq 时：{1}"
"Do not begin yet: {0} {1}":
  "暂勿开始：{0} {1}"
"{0} to {1} seconds":
  "{0} 至 {1} 秒"
"about {0} minutes":
  "约 {0} 分钟"
"{0} to {1} minutes":
  "{0} 至 {1} 分钟"
"Check that the hosts can reach each other on these ports: {0}":
  "确认各主机能通过这些端口互相访问：{0}"
"Writes to a group stop {0} times, first at step {1}. Expect {2} for the longest stop.":
  "Broker 组的写入共中断 {0} 次，第一次在第 {1} 步。最长的一次预计 {2}。"
"Downtime begins: writes to {0} stop with this entry.":
  "停机开始：{0} 的写入从本项起中断。"
"Downtime ends: {0} accepts writes again after this entry.":
  "停机结束：本项之后 {0} 恢复写入。"
" Reads stop at step {0}.":
  "读取在第 {0} 步中断。"
"{0}: writes stop at step {1}, and no step resumes them.{2}":
  "{0}：写入在第 {1} 步中断，之后不再恢复。{2}"
"{0}: writes stop at step {1} and resume at step {2}. Expect {3}.{4}":
  "{0}：写入在第 {1} 步中断，在第 {2} 步恢复。预计 {3}。{4}"
"This risk applies once step {0} has started. {1} {2}":
  "第 {0} 步开始后即有此风险。{1} {2}"
" (assumed)":
  "（假定）"
"Switch the release of":
  "切换版本："
"Configure":
  "配置"
"Revert the configuration of":
  "还原配置："
"Forbid writes to":
  "禁止写入"
"Allow writes to":
  "允许写入"
"Freeze the log of":
  "冻结 CommitLog："
"Unfreeze the log of":
  "解冻 CommitLog："
"Wait for":
  "等待"
"Copy data to":
  "复制数据到"
"Empty the store of":
  "清空存储目录："
"Delete files of":
  "删除文件："
"Convert the store of":
  "转换存储目录："
"Restore the old store of":
  "恢复旧的存储目录："
"{0} is on {1} instead of {2}":
  "{0} 的版本是 {1}，而不是 {2}"
"{0} still has changed settings ({1})":
  "{0} 仍有未恢复的配置（{1}）"
"The cluster is not as it was before the upgrade: {0}. Give each step that changes a server a rollback, or noReturn.":
  "集群没有恢复到升级前的状态：{0}。请为每个改动服务器的步骤写上 rollback 或 noReturn。"
"Check that you have a backup of store/config. After both brokers have crashed, start the last master first.":
  "备份 store/config。两个 Broker 都崩溃后，先启动最后的 Master。"
"Copy these lines from the runbook, where they are not indented.":
  "请从操作手册中复制这几行，那里没有缩进。"
"This upgrade adds a known issue of {0}. {1}":
  "本次升级会引入 {0} 的一个已知问题。{1}"
"These lines keep data in a folder that is named after {0}: {1}. Do not change them, or their servers start without their data. Do not delete that folder with the old release.":
  "这些行把数据放在以 {0} 命名的目录中：{1}。不要修改它们，否则服务启动后找不到数据。删除旧版本时，不要删除该目录。"
"These lines name {0}, and no command of the runbook changes them: {1}. Make sure that each still works afterwards, or change it together with its server. Never change a path that leads to a store.":
  "这些行提到了 {0}，而操作手册中没有命令会修改它们：{1}。请确认每一行在升级后仍然有效，或随其服务一起修改。切勿修改指向存储目录的路径。"
" Did you mean {0}?":
  "是否应为 {0}？"
"{0} {1} is not a placeholder of this step, so the runbook has it as typed. docs/plans.md lists the placeholders.{2}":
  "{0} {1} 不是本步骤的占位符，因此操作手册原样保留了它。占位符列表见 docs/plans.md。{2}"
"The reference server only imitates {0}. To rehearse with Apache RocketMQ, name both releases{1}, for example:":
  "参考实现只是模仿 {0}。要用 Apache RocketMQ 演练，请指定前后两个版本{1}，例如："
"Which release do you run now? No image tag or start command names it, so the plan, its settings and its risks assume {0}. mqadmin clusterList shows yours. Rehearse again with --from RELEASE.":
  "你现在运行的是哪个版本？镜像标签和启动命令都没有指明，因此方案、配置和风险均假定为 {0}。mqadmin clusterList 可以显示你的版本。请加上 --from RELEASE 重新演练。"
"Compared with {0}, {1} adds {2}.":
  "与 {0} 相比，{1} 引入 {2}。"
"It removes {0}.":
  "它消除 {0}。"
"The gravest: {0}":
  "其中最严重的是：{0}"
"Also: {0}":
  "此外：{0}"
"controller mode on {0}":
  "Controller 模式下的 {0}"
"Switchlab knows no release after {0}.":
  "Switchlab 不知道比 {0} 更新的版本。"
"Switchlab has no published results for {0}.":
  "Switchlab 没有发布过 {0} 的测试结果。"
"The comparison assumes that.":
  "上述比较假定已这样设置。"
"The comparison assumes only {0}, as rehearse does.":
  "上述比较与 rehearse 一致，只假定已设置 {0}。"
"This comparison does not cover brokers. Add their files.":
  "此比较不涉及 Broker。请加入它们的文件。"
"Your files show no release, so nothing is compared. Name the running release with --from.":
  "你的文件没有指明版本，因此不作比较。请用 --from 指定当前运行的版本。"
"If a master has a slave, add its file: this comparison assumes none.":
  "如果 Master 有 Slave，请加入它的文件：此比较假定没有 Slave。"
"{0} has a hazard if {1}: {2}.":
  "如果{1}，{0} 就有风险：{2}。"
"a SYNC_MASTER with inSyncReplicas = 2":
  "设置了 inSyncReplicas = 2 的 SYNC_MASTER"
"Fill in the paths as they are on the host (see \"Open decisions\"), and run:":
  "填入宿主机上的实际路径（见“待决事项”），然后运行："
"Remedy":
  "应对方法"
"Reproduction":
  "复现"
"Bug":
  "缺陷"
"Trigger":
  "触发条件"
"Releases":
  "版本"
"a single broker":
  "单个 Broker"
"no failure is needed":
  "无需故障"
"any mode":
  "任何模式"
"{0} ({1})":
  "{0}（{1}）"
"No workaround is known.":
  "没有已知的规避方法。"
"No release has a fix.":
  "尚无版本修复。"
"{0} has the fix.":
  "{0} 已修复。"
"no scenario ({0})":
  "没有场景（{0}）"
"Among them: {0}":
  "其中包括：{0}"
"Leave one account without permissions in the file, or restart the broker after you remove the last account.":
  "在文件中保留一个没有任何权限的账号，或在删除最后一个账号后重启 Broker。"
"Before the upgrade, or at once if it is done, give every broker the six ACL 2.0 settings in docs/development/security.md, and set migrateAuthFromV1Enabled=true to import the accounts. Without innerClientAuthenticationCredentials, a failover loses all topics.":
  "在升级之前（如果已经升级则立即）为每个 Broker 加上 docs/development/security.md 中的六项 ACL 2.0 配置，并设置 migrateAuthFromV1Enabled=true 以导入账号。缺少 innerClientAuthenticationCredentials 时，主备切换会丢失所有 Topic。"
"Set autoCreateTopicEnable=false.":
  "请设置 autoCreateTopicEnable=false。"
"Allow only trusted hosts to reach the ports.":
  "只允许受信任的主机访问这些端口。"
"Allow only trusted hosts to reach the port.":
  "只允许受信任的主机访问该端口。"
"Call updateAndGetGroupReadForbidden on every broker of the group, or use access control.":
  "在该组的每个 Broker 上调用 updateAndGetGroupReadForbidden，或使用访问控制。"
"After a failover, a static topic has lost its mapping, so its logical queues show other messages and their offsets start again.":
  "故障切换后，静态 Topic 丢失其映射，逻辑队列中出现的是其他消息，位点也重新开始。"
"If a new topic with batch queues gets a message before a slave has copied the topic, that replica cannot start again.":
  "如果使用批量队列的新 Topic 在 Slave 复制该 Topic 之前就收到消息，该副本将无法再次启动。"
"After you create a topic with batch queues, wait until every slave has the topic before you send to it.":
  "创建使用批量队列的 Topic 后，等到每个 Slave 都有该 Topic 再向它发送消息。"
"A setting that an operator has changed with updateControllerConfig has its old value again after the controller restarts.":
  "运维人员用 updateControllerConfig 修改的配置项在 Controller 重启后恢复为原值。"
"If a failover comes between an offset reset and the next pull of a running consumer, the consumer ignores the reset.":
  "如果故障切换发生在重置位点之后、运行中的消费者下一次拉取之前，该消费者会忽略这次重置。"
"After a failover, a second orderly consumer can lock a queue that the first is still consuming.":
  "故障切换后，第二个顺序消费者可以锁定第一个消费者仍在消费的队列。"
"After a failover, the cold-data limit that an operator had set for a consumer group no longer applies.":
  "故障切换后，运维人员为消费者组设置的冷数据限额不再生效。"
"Forbid the other topics again afterwards.":
  "之后请重新禁止其他 Topic。"
"Write rules that do not overlap. Before an upgrade, review users whose overlapping rules have different decisions, because their permissions will change.":
  "请编写互不重叠的规则。升级之前，请检查规则重叠且决策不同的用户，因为他们的权限会改变。"
"No run proves the advice on {0}.":
  "关于 {0} 的建议尚未得到运行结果的证实。"
"No release is known to be safe.":
  "目前没有哪个版本被证实不会丢消息。"
"{0} still loses data when {1}.":
  "{1}时，{0} 仍会丢数据。"
"rehearse needs the files of controllers on NameServers' hosts.":
  "Controller 与 NameServer 同机时，rehearse 需要其配置文件。"
"failed after":
  "失败，用时"
"not done, stopped after":
  "未执行，中止前用时"
"{0} This is safe only if {1}.":
  "{0}只有满足以下条件才安全：{1}。"
"{0} is not the {1}, which has BID 0. If it is, swap it with {2} in the remaining steps, and in their rollback.":
  "{0} 不是 {1}（BID 为 0 的那个）。如果是，请在其余步骤及其回滚中把它与 {2} 对调。"
"On your admin host":
  "在运维主机上"
"On {0}":
  "在 {0} 上"
"By hand":
  "手动操作"
"Do not begin yet: {0} ignores enableACL in {1}, so the proxy of an upgraded broker would accept gRPC clients without an account. Set authenticationEnabled and authorizationEnabled, with their providers, in the file that the new release reads.":
  "暂勿开始：{0} 会忽略 {1} 中的 enableACL，升级后 Broker 的 Proxy 将接受没有账号的 gRPC 客户端。请在新版本读取的文件中设置 authenticationEnabled 和 authorizationEnabled 及其 Provider。"
"These names resolve only in the network of the containers. From a container there that has Node.js and Switchlab":
  "这些名称只能在容器网络内解析。请在该网络中装有 Node.js 和 Switchlab 的容器里"
"From a host that has Switchlab and can reach the servers":
  "请在装有 Switchlab 且能访问各服务的主机上"
"{0}, run this command. If it reports errors, check whether the upgrade caused them:":
  "{0}执行此命令。如果报告错误，请检查是否由升级引起："
"Check the running cluster":
  "检查运行中的集群"
"Optional: try a failover":
  "可选：试做一次主备切换"
"Do this only on the broker that is the master now. ":
  "只在当前是 Master 的 Broker 上执行。"
"{0}Writes to {1} pause for up to 30 s. Continue only if this shows {2} as MasterAddr, and every replica as InSyncReplica:":
  "{0}{1} 的写入最多暂停 30 秒。仅当此命令显示 MasterAddr 为 {2}，且每个副本都是 InSyncReplica 时才继续："
"Stop {0}:":
  "停止 {0}："
"Within 30 s this must show another MasterAddr, and producers must recover. If not, read the controller leader's log:":
  "30 秒内此命令必须显示另一个 MasterAddr，生产者也必须恢复。否则请查看 Controller Leader 的日志："
"In either case, start {0} again, and wait until it is an InSyncReplica:":
  "无论结果如何，都要重新启动 {0}，并等到它成为 InSyncReplica："
"Your files define no user with full permissions on every broker, so the rehearsal adds one: {0}.":
  "你的文件没有定义对每个 Broker 都有全部权限的用户，因此演练添加了一个：{0}。"
"No plain_acl.yml was found next to {0}, so the rehearsal writes one that allows the servers and its own clients.":
  "{0} 旁没有 plain_acl.yml，因此演练生成了一份，允许各服务和演练自己的客户端访问。"
"globalWhiteRemoteAddresses does not include {0}. In the rehearsal all servers share one address, so all of them are allowed.":
  "globalWhiteRemoteAddresses 不包含 {0}。演练中所有服务共用一个地址，因此都被允许访问。"
"On this machine, clients have the same address as the servers, so brokers with aclEnable accept them without checking their account.":
  "在本机上客户端与服务地址相同，因此开启 aclEnable 的 Broker 不检查账号就会接受它们。"
"a restart undoes changes made with mqadmin updateBrokerConfig":
  "重启会撤销用 mqadmin updateBrokerConfig 做的修改"
"Brokers cannot write to the configuration that you mount, so {0}.":
  "Broker 无法写入你挂载的配置，因此{0}。"
"The configuration is mounted as a single file. {0} cannot write to it, so {1}. From {2} on, a broker writes all its keys into it.":
  "配置以单个文件挂载。{0} 无法写入它，因此{1}。从 {2} 起，Broker 会把所有配置项写入该文件。"
"{0} does not exist on this machine, so the rehearsal uses RocketMQ's test-mode certificate.":
  "本机上没有 {0}，因此演练使用 RocketMQ 测试模式的证书。"
"{0}: the rehearsal generates its own certificates, so it does not test yours.":
  "{0}：演练自行生成证书，因此没有测试你的证书。"
"Move a cluster in controller mode from accounts in plain_acl.yml to users and rules":
  "把 Controller 模式的集群从 plain_acl.yml 账号迁移到用户和规则"
"The brokers switch from aclEnable to authenticationEnabled and authorizationEnabled, one replica at a time, the master last. At startup, each broker creates users from the accounts in its plain_acl.yml. Clients keep their credentials. IP allow lists no longer apply. Message traces and offset queries now need permissions that plain_acl.yml does not list. Rejected requests get response code 16 instead of 1.":
  "Broker 逐个副本从 aclEnable 切换到 authenticationEnabled 和 authorizationEnabled，Master 最后。每个 Broker 启动时根据其 plain_acl.yml 中的账号创建用户。客户端的凭据不变。IP 白名单不再生效。消息轨迹和位点查询需要 plain_acl.yml 中没有的权限。被拒绝的请求得到的响应码由 1 变为 16。"
"Prepare the accounts":
  "准备账号"
"Find the clients that connect without an account: scripts, monitoring and others whose address is in globalWhiteRemoteAddresses. Give each an account in the plain_acl.yml of every broker, and configure the client with its credentials. The new access control has no IP allow list that skips authentication.":
  "找出不带账号连接的客户端：脚本、监控，以及地址在 globalWhiteRemoteAddresses 中的其他客户端。在每个 Broker 的 plain_acl.yml 中为它们各建一个账号，并给客户端配置凭据。新的权限控制没有可跳过认证的 IP 白名单。"
"In the plain_acl.yml of every broker, add RMQ_SYS_TRACE_TOPIC=PUB to the topicPerms of accounts whose clients send traces. The files must be the same on all brokers.":
  "在每个 Broker 的 plain_acl.yml 中，为需要发送消息轨迹的账号在 topicPerms 里添加 RMQ_SYS_TRACE_TOPIC=PUB。所有 Broker 上的文件必须相同。"
"The new release creates users from the files in its own conf folder, which lack these changes. Copy the account files again, and also one that -Drocketmq.acl.plain.file names. From now on, change no account until the last step.":
  "新版本根据其自身 conf 目录中的文件创建用户，而那些文件还没有这些修改。请重新复制账号文件，包括 -Drocketmq.acl.plain.file 指定的文件。从现在起到最后一步，不要再修改任何账号。"
"Migrate each slave":
  "逐个迁移 Slave"
"Stop {name}:":
  "停止 {name}："
"Start {name}:":
  "启动 {name}："
"Switch {name} to the new release:":
  "把 {name} 切换到新版本："
"Do not change the store folder of {name}, {store}.":
  "不要改动 {name} 的存储目录 {store}。"
"Switch {name} to the old release:":
  "把 {name} 切换到旧版本："
"Use the credentials of an account that has admin: true in plain_acl.yml. Use the same account on every broker.":
  "请使用 plain_acl.yml 中带有 admin: true 的账号的凭据。每个 Broker 都用同一个账号。"
"Once it is in sync, its broker.log must have no new \"SyncTopicConfig Exception\".":
  "同步完成后，其 broker.log 中不应再出现新的 \"SyncTopicConfig Exception\"。"
"Clients that query the offsets or statistics of a topic need the Get permission. Grant it to each such user with the mqadmin command updateAcl and the actions Sub,Get. Users and rules are not replicated, so repeat this on every broker. This must then list Get for each of these users:":
  "查询 Topic 位点或统计信息的客户端需要 Get 权限。请用 mqadmin 的 updateAcl 命令给每个此类用户授予 Sub,Get。用户和规则不会被复制，因此要在每个 Broker 上重复。之后此命令必须为这些用户都列出 Get："
"Migrate each master":
  "逐个迁移 Master"
"Finish the migration":
  "完成迁移"
"No restart is needed. While this key is set, a user that you delete is created again at the next start.":
  "无需重启。只要还设置着此配置项，被删除的用户就会在下次启动时重新创建。"
"Upgrade a master/slave cluster with plain_acl.yml, and move it to users and rules and then to controller mode":
  "升级使用 plain_acl.yml 的主从集群，先迁移到用户和规则，再迁移到 Controller 模式"
"From 5.3.3 on, brokers ignore plain_acl.yml. In the first stage, the servers are upgraded one at a time and keep their roles, and each broker creates users from its accounts. The cluster can stay like that for any length of time. In the second stage, the controllers start, and each broker group moves to controller mode with its existing data.":
  "从 5.3.3 起，Broker 忽略 plain_acl.yml。第一阶段逐个升级服务，角色不变，每个 Broker 根据其账号创建用户。集群可以在此状态下运行任意长的时间。第二阶段启动 Controller，各 Broker 组带着现有数据迁移到 Controller 模式。"
"Add replicas to running groups in controller mode":
  "为运行中的 Controller 模式 Broker 组增加副本"
"Each new replica gets a copy of its master's commit log, and then starts and catches up. No running server is restarted.":
  "每个新副本先取得 Master 的 CommitLog 的拷贝，然后启动并追上进度。运行中的服务都无需重启。"
"Add each replica":
  "逐个增加副本"
"MasterAddr must be {master.address}. If it is not, copy from the current master instead:":
  "MasterAddr 必须是 {master.address}。如果不是，请改从当前的 Master 复制："
"Empty {store}, except for brokerIdentity, with which another attempt keeps the same broker id.":
  "清空 {store}，但保留 brokerIdentity，以便再次尝试时沿用同一个 Broker id。"
"Without this change, the broker builds its queues from only the last files of the log.":
  "不做此修改，Broker 只会根据 CommitLog 的最后几个文件重建队列。"
"Move the whole cluster to controller mode: NameServers, controllers, broker groups":
  "把整个集群迁移到 Controller 模式：NameServer、Controller、Broker 组"
"NameServers are upgraded one by one, then the controllers start, then each broker group is upgraded and moved to controller mode with its existing data.":
  "先逐个升级 NameServer，再启动 Controller，然后升级各 Broker 组，并带着现有数据迁移到 Controller 模式。"
"Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves fully caught up":
  "从 5.0.0 或 5.1.0 升级 Controller 模式的集群（Slave 已完全追上）"
"Controllers on 5.1.1 and later cannot read the data of older controllers. The new controllers start without data while the brokers keep running. Then each group refuses writes until its slaves have caught up, stops, and starts again with the new release, the old master first.":
  "5.1.1 及之后的 Controller 无法读取更早版本的数据。新的 Controller 以空数据启动，Broker 保持运行。随后各 Broker 组拒绝写入，等 Slave 追上后停止，再以新版本启动，原 Master 最先启动。"
"Start new controllers without old data":
  "不带旧数据启动新的 Controller"
"Stop the controller:":
  "停止 Controller："
"The brokers keep running, but failover is not possible from now on.":
  "Broker 继续运行，但从现在起无法进行主备切换。"
"Start the controller:":
  "启动 Controller："
"Empty {store}. If controllerStorePath is not set, the data is in the user's home folder: in DledgerController up to 5.1.4, and in DLedgerController from 5.2.0 on.":
  "清空 {store}。如果没有设置 controllerStorePath，数据在用户的主目录中：5.1.4 及之前是 DledgerController，5.2.0 起是 DLedgerController。"
"Empty {store}, and restore the backup:":
  "清空 {store}，并恢复备份："
"Upgrade the broker group":
  "升级 Broker 组"
"Forbid writes to {name}:":
  "禁止写入 {name}："
"Producers stop sending to {group} within 30 s, when they refresh their routes.":
  "生产者会在 30 秒内刷新路由，并停止向 {group} 发送。"
"Wait until commitLogMaxOffset has not changed for a minute. Sends that are already in flight are still acknowledged, and delayed messages are appended when they fall due, so the wait can last as long as your longest delay:":
  "等到 commitLogMaxOffset 一分钟不再变化。已在途的发送仍会被确认，延迟消息到期时也会追加，因此等待时间可能长达你最长的延迟："
"Controllers on the new release do not recognize a broker that restarts on the old release.":
  "新版本的 Controller 不识别以旧版本重启的 Broker。"
"Wrong order, to show the loss: upgrade from 5.0.0 or 5.1.0 and start a slave first":
  "错误顺序（用于演示丢失）：从 5.0.0 或 5.1.0 升级并先启动 Slave"
"Controllers without data elect the first broker that starts. A slave that lags behind becomes master, and the messages that it does not have are lost. This plan only shows the loss.":
  "没有数据的 Controller 会选举最先启动的 Broker。落后的 Slave 成为 Master，它没有的消息就会丢失。本方案仅用于演示丢失。"
"No action is needed. The master keeps accepting messages, so the slaves of {group} fall behind.":
  "无需操作。Master 继续接收消息，因此 {group} 的 Slave 会落后。"
"A slave with a shorter log becomes master, and the messages that only the old master has are lost.":
  "CommitLog 较短的 Slave 成为 Master，只有原 Master 才有的消息会丢失。"
"Upgrade a cluster in controller mode from 5.0.0 or 5.1.0, with slaves that lag behind":
  "从 5.0.0 或 5.1.0 升级 Controller 模式的集群（Slave 有落后）"
"Move controllers into the NameServers":
  "把 Controller 迁入 NameServer"
"One at a time, each controller moves into the NameServer on its host. It keeps its address, its membership in the Raft group and its data.":
  "逐个把 Controller 迁入同一主机上的 NameServer，其地址、Raft 组成员身份和数据保持不变。"
"Move each controller into a NameServer":
  "逐个把 Controller 迁入 NameServer"
"Stop the NameServer:":
  "停止 NameServer："
"Start the NameServer:":
  "启动 NameServer："
"Also keep it from starting again, because its NameServer takes its port. Disable its unit, or remove its service.":
  "同时防止它再次启动，因为它的端口将由 NameServer 接管。请禁用它的 systemd 单元，或删除它的服务。"
"Enable the controller again, and start it:":
  "重新启用并启动 Controller："
"Replace a single controller with three":
  "把单个 Controller 扩为三个"
"Controllers read the members of their Raft group from their configuration files, and members cannot be added while the group is running. The controller that has the data starts first, because the two new ones would form a majority without data.":
  "Controller 从配置文件读取 Raft 组的成员，运行期间无法添加成员。有数据的 Controller 必须最先启动，否则两个新成员会组成没有数据的多数派。"
"Restart the single controller with all three in its peer list":
  "把三个成员都写入成员列表，重启原有的 Controller"
"The brokers keep running without it, but failover is not possible.":
  "没有它 Broker 仍继续运行，但无法进行主备切换。"
"It cannot become the leader until a second controller is running.":
  "在第二个 Controller 运行之前，它无法成为 Leader。"
"Start each new controller":
  "逐个启动新的 Controller"
"Check that it reports the leader, and the same master as before:":
  "确认它报告了 Leader，且 Master 与之前相同："
"List all three controllers in each slave's controllerAddr":
  "在每个 Slave 的 controllerAddr 中列出全部三个 Controller"
"List all three controllers in each master's controllerAddr":
  "在每个 Master 的 controllerAddr 中列出全部三个 Controller"
"Move controllers out of the NameServers":
  "把 Controller 迁出 NameServer"
"One at a time, each embedded controller becomes a standalone process. It keeps its address, its membership in the Raft group and its data. To the brokers, this looks like a controller restart.":
  "逐个把内嵌的 Controller 改为独立进程，其地址、Raft 组成员身份和数据保持不变。对 Broker 而言，这相当于一次 Controller 重启。"
"Move each controller out of its NameServer":
  "逐个把 Controller 迁出 NameServer"
"Put the NameServer's controller settings, including controllerStorePath, in {conf}. Then start the controller:":
  "把 NameServer 中的 Controller 配置（包括 controllerStorePath）写入 {conf}，然后启动 Controller："
"Upgrade controllers from 5.1.1 … 5.1.4 to 5.2.0 or later, and keep their data in the default folder":
  "把 Controller 从 5.1.1 … 5.1.4 升级到 5.2.0 或更高版本，并保留默认目录中的数据"
"Without controllerStorePath, a controller keeps its data in DledgerController up to 5.1.4 and in DLedgerController from 5.2.0 on. The upgraded controller would start without data, so the plan first sets controllerStorePath to the old folder.":
  "未设置 controllerStorePath 时，Controller 的数据在 5.1.4 及之前位于 DledgerController，5.2.0 起位于 DLedgerController。升级后的 Controller 会以空数据启动，因此本方案先把 controllerStorePath 设为旧目录。"
"Upgrade the controllers and keep their data folder":
  "升级 Controller 并保留其数据目录"
"Once the controllers have a leader, check that they report the master immediately:":
  "Controller 选出 Leader 后，确认它们立即报告 Master："
"Replace DLedger groups with new groups in controller mode":
  "用 Controller 模式的新 Broker 组取代 DLedger Broker 组"
"New groups in controller mode take over the traffic. The old groups stop when all their messages are consumed, and are retired with their data.":
  "Controller 模式的新 Broker 组接管流量。旧 Broker 组在消息全部被消费后停止，连同数据一起下线。"
"Start a new group alongside the old one":
  "在旧 Broker 组旁启动新 Broker 组"
"The new group accepts messages from now on. To remove it, first drain it in the way this plan drains the old group.":
  "新 Broker 组从现在起接收消息。如需移除它，须先像本方案处理旧 Broker 组那样把它排空。"
"Drain and stop the old group":
  "排空并停止旧 Broker 组"
"Wait until the master of {group} has delivered its delayed messages and retries, and has no open transaction. No backlog includes them, and they can take 2 hours with the default messageDelayLevel.":
  "等到 {group} 的 Master 投递完延迟消息和重试消息，且没有未决事务。堆积量不包含它们；按默认的 messageDelayLevel 可能需要 2 小时。"
"Wait until no consumer group has a backlog on {name}, or until its oldest message is older than any consumer needs:":
  "等到所有消费者组在 {name} 上都没有堆积，或其最早的消息已早于任何消费者所需："
"Empty the DLedger groups, one by one, and restart them in controller mode":
  "逐个清空 DLedger Broker 组，并以 Controller 模式重启"
"Only a DLedger broker can read a DLedger log. Each group is drained, emptied except for its topics and consumer groups, and started again. The other groups take the traffic meanwhile.":
  "只有 DLedger Broker 能读取 DLedger 日志。各 Broker 组先排空，再清除 Topic 和消费者组以外的数据，然后重新启动。其间流量由其他 Broker 组承担。"
"Move the broker group to controller mode":
  "把 Broker 组迁移到 Controller 模式"
"Wait until {store}/config/topics.json and subscriptionGroup.json list every topic and consumer group. A slave copies them from its master every 10 s.":
  "等到 {store}/config/topics.json 和 subscriptionGroup.json 列出所有 Topic 和消费者组。Slave 每 10 秒从 Master 复制一次。"
"Back up the store to a new folder:":
  "把存储目录备份到新目录："
"Then remove everything in {store} except config/topics.json and config/subscriptionGroup.json.":
  "然后删除 {store} 中除 config/topics.json 和 config/subscriptionGroup.json 之外的所有内容。"
"The group's messages are deleted. They have been delivered and consumed, and remain only in the backup.":
  "该 Broker 组的消息被删除。它们已被投递和消费，此后只存在于备份中。"
"Unsupported, to show why it fails: open a DLedger store with a plain broker":
  "不受支持（用于演示失败原因）：用普通 Broker 打开 DLedger 存储目录"
"Only a DLedger broker can read a DLedger log. A plain broker finds no messages in such a store, and may delete its consume queues. This plan only shows what happens.":
  "只有 DLedger Broker 能读取 DLedger 日志。普通 Broker 在这样的存储目录中找不到消息，还可能删除其 ConsumeQueue。本方案仅用于演示后果。"
"It must refuse the store.":
  "它必须拒绝该存储目录。"
"A plain broker does not read a DLedger log. It starts with an empty log, and deletes the consume queues.":
  "普通 Broker 不读取 DLedger 日志。它会以空 CommitLog 启动，并删除 ConsumeQueue。"
"Upgrade DLedger groups and keep them in DLedger mode":
  "升级 DLedger Broker 组，并保持 DLedger 模式"
"The servers are upgraded one at a time: NameServers, followers, leaders. The groups elect their own leaders before and after the upgrade, and their data is not changed.":
  "逐个升级服务：NameServer、Follower、Leader。升级前后 Broker 组都自行选举 Leader，数据不变。"
"Upgrade each NameServer":
  "逐个升级 NameServer"
"Upgrade each follower":
  "逐个升级 Follower"
"The other brokers of {group} keep running. If this one was the leader, they elect a new leader.":
  "{group} 的其他 Broker 继续运行。如果它原是 Leader，它们会选出新的 Leader。"
"Its commitLogMaxOffset must reach the value that the leader showed a moment earlier:":
  "其 commitLogMaxOffset 必须达到 Leader 片刻之前显示的值："
"Upgrade each leader":
  "逐个升级 Leader"
"Move DLedger groups to controller mode with their messages":
  "把 DLedger Broker 组连同消息迁移到 Controller 模式"
"Each group stops, its stores are converted, and the same brokers start in controller mode. Every message keeps its queue and offset. The old stores are kept next to the new ones. The other groups take the traffic meanwhile.":
  "各 Broker 组停止后转换存储目录，原来的 Broker 再以 Controller 模式启动。每条消息的队列和位点不变。旧的存储目录保留在新目录旁。其间流量由其他 Broker 组承担。"
"Save the consumer offsets of {name}. You will compare them before you allow writes again:":
  "保存 {name} 的消费位点。重新允许写入之前要与之比较："
"Keep brokerPermission=4 until the last step. Rollback is possible as long as no new messages are written.":
  "在最后一步之前保持 brokerPermission=4。只要没有写入新消息，就可以回滚。"
"Write a one-line summary of the log:":
  "生成一行 CommitLog 摘要："
"Collect the summary lines of all replicas of {group} in one file, group.txt, and copy it to each of their hosts.":
  "把 {group} 所有副本的摘要行汇总到文件 group.txt，并复制到它们的每台主机。"
"Only if that command exited with code 0, replace the old store with the new one:":
  "仅当该命令的退出码为 0 时，才用新的存储目录替换旧的："
"If the conversion prints another location for the commit log, back up what is there, and move the new log to it. A broker that starts without its commit log deletes all consume queues.":
  "如果转换输出了 CommitLog 的另一个位置，请备份那里的内容，再把新 CommitLog 移过去。没有 CommitLog 就启动的 Broker 会删除所有 ConsumeQueue。"
"Put the old store back:":
  "放回旧的存储目录："
"If you backed up a commit log from another location, restore it too.":
  "如果备份过其他位置的 CommitLog，也要恢复。"
"If the conversion told you to start another broker first, start that one instead.":
  "如果转换提示先启动另一个 Broker，请改为启动那一个。"
"Check that {name} lists every row that you saved when you forbade writes, with a Consumer Offset that is at least as high:":
  "确认 {name} 列出了禁止写入时保存的每一行，且 Consumer Offset 不低于当时的值："
"Check that {conf} no longer has brokerPermission=4.":
  "确认 {conf} 中已没有 brokerPermission=4。"
"New messages are only in the new stores. A rollback to the old stores loses these messages, and consumers receive again what they have read since the group stopped.":
  "新消息只在新的存储目录中。回滚到旧的存储目录会丢失这些消息，消费者也会再次收到 Broker 组停止以来已读过的消息。"
"Upgrade a cluster in controller mode, and move it from accounts in plain_acl.yml to users and rules":
  "升级 Controller 模式的集群，并从 plain_acl.yml 账号迁移到用户和规则"
"From 5.3.3 on, brokers ignore plain_acl.yml, and aclEnable has no effect. Each broker therefore gets authenticationEnabled and authorizationEnabled with the new release, and creates users from its accounts. NameServers and controllers are upgraded first.":
  "从 5.3.3 起，Broker 忽略 plain_acl.yml，aclEnable 不再生效。因此每个 Broker 在升级时开启 authenticationEnabled 和 authorizationEnabled，并根据其账号创建用户。先升级 NameServer 和 Controller。"
"Upgrade a cluster in controller mode":
  "升级 Controller 模式的集群"
"Upgrade each slave":
  "逐个升级 Slave"
"Upgrade each master":
  "逐个升级 Master"
"Wait until a broker other than {master.address} is the master:":
  "等到 {master.address} 以外的某个 Broker 成为 Master："
"Upgrade a master/slave cluster, and move it from accounts in plain_acl.yml to users and rules":
  "升级主从集群，并从 plain_acl.yml 账号迁移到用户和规则"
"The servers are upgraded one at a time: NameServers, slaves, masters. From 5.3.3 on, brokers ignore plain_acl.yml, and aclEnable has no effect. Each broker therefore gets authenticationEnabled and authorizationEnabled with the new release, and creates users from its accounts. Clients keep their credentials. IP allow lists no longer apply. Message traces and offset queries now need permissions that plain_acl.yml does not list.":
  "逐个升级服务：NameServer、Slave、Master。从 5.3.3 起，Broker 忽略 plain_acl.yml，aclEnable 不再生效。因此每个 Broker 在升级时开启 authenticationEnabled 和 authorizationEnabled，并根据其账号创建用户。客户端的凭据不变。IP 白名单不再生效。消息轨迹和位点查询需要 plain_acl.yml 中没有的权限。"
"From 5.0.0 on, consumers need slaveReadEnable=true to read from a slave while its master is down.":
  "从 5.0.0 起，需要 slaveReadEnable=true，消费者才能在 Master 停止期间从 Slave 读取。"
"Wait until the broker.log of {name} has had no new \"SyncTopicConfig Exception\" for two minutes. This shows that its master accepts its requests, which a slave sends once a minute. Then compare the consumer offsets of {master.name} with those of {name}:":
  "等到 {name} 的 broker.log 连续两分钟没有新的 \"SyncTopicConfig Exception\"。这说明 Master 接受了 Slave 每分钟发送一次的请求。然后比较 {master.name} 与 {name} 的消费位点："
"Do not use kill -9. A killed master can restart with a shorter commit log than its slave's, and a slave that is ahead of its master stops replicating. While the master is down, ordered consumers (MessageListenerOrderly) get nothing from {group}, because only the master grants their queue locks.":
  "不要使用 kill -9。被强制杀掉的 Master 重启后，其 CommitLog 可能比 Slave 的短，而进度超过 Master 的 Slave 会停止复制。Master 停止期间，顺序消费者（MessageListenerOrderly）收不到 {group} 的消息，因为只有 Master 才能授予队列锁。"
"Upgrade a master/slave cluster and keep its roles":
  "升级主从集群，角色保持不变"
"Move master/slave groups to controller mode, with slaves fully caught up":
  "把主备 Broker 组迁移到 Controller 模式（Slave 已完全追上）"
"Each group refuses writes until all replicas have the same log. Then its brokers stop, and start again in controller mode with their existing data. The other groups take the traffic meanwhile.":
  "各 Broker 组拒绝写入，直到所有副本的 CommitLog 相同。随后其 Broker 停止，再带着现有数据以 Controller 模式启动。其间流量由其他 Broker 组承担。"
"Check that the disk of the logs of {name} has room, and wait until writes have been forbidden for 30 s. The role SLAVE then makes it keep due delayed messages and retries for later, while it still replicates its log.":
  "确认 {name} 的运行日志所在磁盘有足够空间，并等到禁止写入已满 30 秒。角色改为 SLAVE 后，它会把到期的延迟消息和重试消息留待以后处理，同时继续复制 CommitLog。"
"The output must contain \"update broker config success\". Go on without delay: while a transaction is open, the frozen master can take most of a core and log megabytes of errors per second. The transaction is kept.":
  "输出中必须包含 \"update broker config success\"。请尽快继续：如果有未决事务，被冻结的 Master 可能占用将近一个 CPU 核，每秒产生数 MB 的错误日志。该事务不会丢失。"
"Skip neither change: the old release cannot start with a file that the new one has rewritten, and the master must refuse writes until its slaves are back. Start {name}:":
  "这两项修改都不能跳过：旧版本无法用被新版本重写过的文件启动，而且在 Slave 恢复之前 Master 必须拒绝写入。启动 {name}："
"Add standalone controllers, keep the old NameServers":
  "增加独立的 Controller，保留旧的 NameServer"
"The NameServers are not changed. New controllers start, and then each broker group is upgraded and moved to controller mode with its existing data.":
  "NameServer 不变。先启动新的 Controller，然后升级各 Broker 组，并带着现有数据迁移到 Controller 模式。"
"Start the controllers":
  "启动 Controller"
"Wait until the controllers have a leader:":
  "等到 Controller 选出 Leader："
"Move master/slave groups to controller mode, by copying each master's store to its slaves":
  "把主备 Broker 组迁移到 Controller 模式（把 Master 的存储目录复制给 Slave）"
"Slaves that are too far behind do not have to catch up: they get a copy of the stopped master's store.":
  "落后太多的 Slave 无需追赶：它们直接取得已停止的 Master 的存储目录的拷贝。"
"If storePathCommitLog is outside the store, back up the commit log too.":
  "如果 storePathCommitLog 在存储目录之外，也要备份 CommitLog。"
"Empty {store}, and any storePathCommitLog folders outside it.":
  "清空 {store}，以及在它之外的 storePathCommitLog 目录。"
"If you backed up the commit log separately, restore it too.":
  "如果单独备份过 CommitLog，也要恢复。"
"Copy the stopped master's store to {store}:":
  "把已停止的 Master 的存储目录复制到 {store}："
"If storePathCommitLog is outside the store, copy the commit log in the same way.":
  "如果 storePathCommitLog 在存储目录之外，用同样的方法复制 CommitLog。"
"Move master/slave groups to controller mode with slaves that lag behind, the master first":
  "把主备 Broker 组迁移到 Controller 模式（Slave 有落后，Master 先启动）"
"Wrong order, to show the loss: a slave that lags behind starts before the old master":
  "错误顺序（用于演示丢失）：落后的 Slave 先于原 Master 启动"
"Controllers elect the first broker of a group that starts. A slave that lags behind becomes master, and the messages that only the old master has are lost. This plan only shows the loss.":
  "Controller 会选举 Broker 组中最先启动的 Broker。落后的 Slave 成为 Master，只有原 Master 才有的消息就会丢失。本方案仅用于演示丢失。"
"Upgrade NameServers and controllers, and keep the brokers as they are":
  "升级 NameServer 和 Controller，Broker 保持不变"
"The servers are upgraded one at a time. A NameServer with an embedded controller is treated as a controller. The controller leader is upgraded last, so that only one election is needed.":
  "逐个升级服务。内嵌 Controller 的 NameServer 按 Controller 处理。Controller Leader 最后升级，这样只需选举一次。"
"Upgrade each controller, the leader last":
  "逐个升级 Controller，Leader 最后"
"Replace ~ with the home folder of the user who runs the controller. Without this key, releases from 5.2.0 on look for the controller's data in a different folder.":
  "请把 ~ 替换为运行 Controller 的用户的主目录。没有此配置项，5.2.0 起的版本会到另一个目录查找 Controller 的数据。"
"Upgrade the NameServers, one by one":
  "逐个升级 NameServer"
"After its restart, a NameServer gets its routes from the brokers again. Meanwhile clients and brokers use the others.":
  "NameServer 重启后会从 Broker 重新获得路由。其间客户端和 Broker 使用其他 NameServer。"
"Restart every broker, one replica at a time":
  "逐个副本重启所有 Broker"
"Slaves restart first, and each is in sync again before the next one stops. The master restarts last, and another replica takes its place.":
  "先重启 Slave，每个都恢复同步后再停止下一个。Master 最后重启，由另一个副本接替它。"
"Restart each slave":
  "逐个重启 Slave"
"Restart each master":
  "逐个重启 Master"
"is not running (connection refused)":
  "没有运行（连接被拒绝）"
"accepts connections but does not respond":
  "接受连接但没有响应"
"does not respond":
  "没有响应"
"closes the connection without responding":
  "未响应就关闭了连接"
"does not speak RocketMQ's protocol":
  "使用的不是 RocketMQ 协议"
"is not running ({0})":
  "没有运行（{0}）"
"cannot be reached from this machine: {0}":
  "无法从本机访问：{0}"
"old":
  "旧"
"new":
  "新"
"undone":
  "撤销"
"done":
  "完成"
"Position:{0}":
  "当前进度：{0}"
"WARNING:{0}":
  "警告：{0}"
"each group":
  "每个 Broker 组"
"group {0}":
  "Broker 组 {0}"
"No file was given for the {0} {1}: it runs with default settings here. If it has a file, add --{2} <file>.":
  "没有提供 {0} {1} 的文件，因此它在这里以默认配置运行。如果有文件，请加上 --{2} <file>。"
"No file was given for the {0}s {1}: they run with default settings here. If they have files, add --{2} <file>.":
  "没有提供 {0} {1} 的文件，因此它们在这里以默认配置运行。如果有文件，请加上 --{2} <file>。"
"In {0}:":
  "在{0}中："
" in {0}":
  "（在{0}中）"
"the folder where the host has {0}{1}":
  "该主机上 {0}{1} 所在的目录"
"Start":
  "启动"
"Stop":
  "停止"
"Check":
  "检查"
"Add accounts":
  "添加账号："
"Copy accounts":
  "复制账号："
"By hand: ":
  "手动操作："
"Downtime in production, where you type each step: {0}":
  "生产环境中逐步手动执行时的停机时间：{0}"
"Learners are never elected. Start another slave first, or forbid writes before this step.":
  "Learner 永远不会当选。请先启动另一个 Slave，或在本步骤之前禁止写入。"
"Writes can pause at step {0}.":
  "写入可能在第 {0} 步暂停。"
"Writes can pause at {0} steps, first at step {1}.":
  "写入可能在 {0} 个步骤暂停，第一次在第 {1} 步。"
"{0} They resume by themselves, usually within a minute.":
  "{0}随后会自行恢复，通常不超过一分钟。"
"Copy":
  "复制"
"Copied":
  "已复制"
"Press Ctrl-C":
  "请按 Ctrl-C"
"Clear ticks":
  "清除勾选"
"Clear all ticks?":
  "清除所有勾选？"
"This browser does not let the page save its ticks.":
  "此浏览器不允许页面保存勾选状态。"
"All {0} steps are done.":
  "全部 {0} 步均已完成。"
"{0} has no master: {1} is running on a different store than before. It has broker id {2} now, and the SyncStateSet has its former id {3}":
  "{0} 没有 Master：{1} 正在与之前不同的存储目录上运行。它现在的 Broker id 是 {2}，而 SyncStateSet 中是它原来的 id {3}"
"Check which of the two stores has your messages in its commitlog folder. Stop the broker, delete nothing, and do not run cleanBrokerMetadata. If it is the former store, start the broker on that one. Otherwise never start the former store again.":
  "请检查两个存储目录中哪一个的 commitlog 目录有你的消息。停止该 Broker，不要删除任何东西，也不要执行 cleanBrokerMetadata。如果是先前的存储目录，请用它启动 Broker；否则绝不要再用先前的存储目录启动。"
"With three replicas, that setting can stop writes for over a minute after a failover: see docs/concepts.md.":
  "三副本时，该设置可能使主备切换后的写入中断超过一分钟，见 docs/concepts.zh-CN.md。"
"a group of two brokers then refuses writes after a failover until its second replica is back":
  "两副本的 Broker 组在主备切换后会拒绝写入，直到第二个副本恢复"
"message":
  "条消息"
"acknowledged message":
  "条已确认的消息"
"acknowledged message was":
  "条已确认的消息"
"stored message":
  "条已存储的消息"
"delayed message":
  "条延迟消息"
"retry":
  "条重试消息"
"duplicate":
  "条重复消息"
"check":
  "项检查"
"replication":
  "复制方式"
"the minimum number of copies of an acknowledged message":
  "已确认消息的最少副本数"
"flushing":
  "刷盘方式"
"access":
  "访问权限"
"the location of the data":
  "数据位置"
"the list of ports":
  "端口列表"
"reading from slaves":
  "从 Slave 读取"
"the maximum heap":
  "最大堆内存"
"synchronous":
  "同步"
"asynchronous":
  "异步"
"allowed":
  "允许"
"refused":
  "拒绝"
"open to anyone":
  "对所有人开放"
"unlimited for every account":
  "所有账号均不受限"
"limited to accounts and their permissions":
  "仅限账号及其权限"
"Wait until another broker is master, and mqadmin getSyncStateSet no longer lists {address} as InSyncReplica.":
  "等到 Master 是另一个 Broker，且 mqadmin getSyncStateSet 不再把 {address} 列为 InSyncReplica。"
"Give its bin and conf folders the changes that your other brokers have, such as the choice of Java, the heap size and the accounts.":
  "把其他 Broker 的 bin 和 conf 目录中的修改（如所用的 Java、堆大小和账号）同样应用到这里。"
"These commands of the plan are not rehearsed, so check yourself that they do what their steps assume: {0}.":
  "方案中的这些命令没有演练，请自行确认它们的效果与所在步骤的假设一致：{0}。"
"Writes to {0} can pause, usually for less than a minute.":
  "{0} 的写入可能暂停，通常不超过一分钟。"
"If {0} is the master of {1}, writes pause until another replica has taken over. A master that waits for it as a slave pauses too.":
  "如果 {0} 是 {1} 的 Master，写入会暂停，直到另一个副本接管。如果它是 Slave，等待它的 Master 也会暂停。"
"{0}: sends return SLAVE_NOT_AVAILABLE from step {1} to step {2}. Expect {3}.":
  "{0}：从步骤 {1} 到步骤 {2}，发送会返回 SLAVE_NOT_AVAILABLE。预计 {3}。"
"Steps":
  "步骤"
"Servers":
  "服务"
"Change":
  "变更"
"{0}, master":
  "{0}，Master"
"{0}, slave":
  "{0}，Slave"
"added":
  "新增"
"new store":
  "新存储"
"restarted":
  "重启"
"stopped":
  "已停止"
"not reached":
  "未执行到"
"pause":
  "暂停"
"may pause":
  "可能暂停"
"only before step {0}":
  "仅限步骤 {0} 之前"
"none in this plan":
  "本方案没有回滚"
"{0}, original files":
  "{0}，原有文件"
"failed":
  "失败"
"not rehearsed":
  "未演练"
"up to {0}":
  "最多 {0}"
"{0}, NOT ANNOUNCED":
  "{0}，未预告"
"Pause for":
  "暂停等待"
"Run mqadmin for":
  "执行 mqadmin："
"Run a command for":
  "执行命令："
"Do not go ahead: the order of the steps can do harm.":
  "请勿执行：步骤的顺序可能造成损害。"
"Find out why writes to {0} stopped for {1} during {2}, which the runbook does not announce.":
  "查明 {0} 的写入为何在{2}期间中断了 {1}，操作手册没有预告这次中断。"
"Known before any server starts, and in the way of \"go ahead\":":
  "无需演练即可看出，以下事项处理之后，结论才能是“可以执行”："
"Checked in all, after the rollback: {0}.":
  "回滚之后共核对：{0}。"
"Checked: {0}.":
  "已核对：{0}。"
"the local copy of {0}":
  "{0} 的本机副本"
"Every send then waits for the disk, which lowers throughput. Keep that, or rehearse again with --configure flushDiskType=ASYNC_FLUSH.":
  "此后每次发送都要等待刷盘，吞吐量会下降。可以保留，或加上 --configure flushDiskType=ASYNC_FLUSH 重新演练。"
"Wait until {0}.":
  "等待，直到{0}。"
"Wait {0} seconds.":
  "等待 {0} 秒。"
"The group's messages are deleted.":
  "该组的消息会被删除。"
"Keep {0}.":
  "保留 {0}。"
"Delete {0} in {store}.":
  "删除 {store} 中的 {0}。"
"Copy {0} from {1} to {store}.":
  "把 {0} 从 {1} 复制到 {store}。"
"{0} stops here, and no later step starts it.":
  "{0} 在此停止，之后没有步骤启动它。"
"After the last step, {0} still refuses writes as master.":
  "最后一步之后，{0} 作为 Master 仍然拒绝写入。"
"Add \"{0}\" for it, at a point where it runs.":
  "请在它运行期间为它添加 \"{0}\"。"
"{0} does not restart after this change, which takes effect untested at some later restart.":
  "{0} 在这次变更之后没有重启，变更会在以后某次重启时未经测试地生效。"
"Put this step between a \"stop\" and a \"start\" of {0}.":
  "请把本步骤放在 {0} 的 \"stop\" 和 \"start\" 之间。"
"{0} starts on the old release again, and stays on it.":
  "{0} 再次以旧版本启动，并一直停留在旧版本。"
"Add \"upgrade\" before this step.":
  "请在本步骤之前添加 \"upgrade\"。"
"No NameServer runs after this step, so a client that starts or needs a new route fails.":
  "本步骤之后没有 NameServer 在运行，新启动或需要新路由的客户端会失败。"
"Start each NameServer before the next one stops, in a block \"for: each NameServer\".":
  "请使用 \"for: each NameServer\" 块，启动一个 NameServer 之后再停止下一个。"
"No slave can take over from {0}, so {1} has no master until it is back.":
  "没有 Slave 能接替 {0}，在它恢复之前 {1} 没有 Master。"
"Add \"wait: in the SyncStateSet\" before this step.":
  "请在本步骤之前添加 \"wait: in the SyncStateSet\"。"
"{0} is stopped at this point, so the command fails.":
  "{0} 此时已停止，命令会失败。"
"Move this step before its stop, or after its start.":
  "请把本步骤移到它停止之前或启动之后。"
"{0} runs 5.x, which drops the timer messages that fall due while it is frozen.":
  "{0} 运行的是 5.x，冻结期间到期的定时消息会被丢弃。"
"Use \"wait: not written\" instead.":
  "请改用 \"wait: not written\"。"
"To show the harm, a consumer of {0} falls behind.":
  "为了展示损害，让 {0} 的一个消费者落后。"
"To show the harm, the slaves of {0} miss a last message, such as a delayed one that falls due.":
  "为了展示损害，让 {0} 的 Slave 缺少最后一条消息，例如一条到期的延迟消息。"
"Before the first broker stops, add \"forbid writes: master\", \"freeze: master\" and \"wait: aligned\".":
  "请在第一个 Broker 停止之前添加 \"forbid writes: master\"、\"freeze: master\" 和 \"wait: aligned\"。"
"Before the first broker stops, add \"forbid writes: master\", \"wait: not written\" and \"wait: aligned\".":
  "请在第一个 Broker 停止之前添加 \"forbid writes: master\"、\"wait: not written\" 和 \"wait: aligned\"。"
"{0} starts on 4.x, which ignores enableControllerMode, so no controller assigns its role.":
  "{0} 以 4.x 启动，该版本会忽略 enableControllerMode，因此没有 Controller 为它分配角色。"
"{0} does not start with both enableDLegerCommitLog and enableControllerMode.":
  "同时设置 enableDLegerCommitLog 和 enableControllerMode 时，{0} 无法启动。"
"Unset enableDLegerCommitLog before this step.":
  "请在本步骤之前删除 enableDLegerCommitLog。"
"{0} cannot read its DLedger log in another mode, and loses its messages.":
  "{0} 在其他模式下无法读取 DLedger 日志，会丢失其中的消息。"
"Add \"convert: replicas\" before this step, or drain the group and \"clear\" its stores.":
  "请在本步骤之前添加 \"convert: replicas\"，或等该组消费完毕后用 \"clear\" 清空存储。"
"{0} starts while {1} runs in another mode. They do not replicate, and both can be master.":
  "{0} 启动时，{1} 正以另一种模式运行。二者不会复制，而且可能都成为 Master。"
"Stop all replicas, and change the mode of all, before the first one starts.":
  "请先停止所有副本并修改它们的模式，再启动第一个。"
"{0} and {1} both run as the master of {2}, so their logs diverge.":
  "{0} 和 {1} 都作为 {2} 的 Master 运行，它们的日志会分叉。"
"Set enableControllerMode before they start, or keep brokerRole and brokerId.":
  "请在启动之前设置 enableControllerMode，或保留 brokerRole 和 brokerId。"
"{0} To see the harm: {1}":
  "{0}要查看其危害，请运行：{1}"
"{0} finds no controller leader, so it gets no role.":
  "{0} 找不到 Controller Leader，因此得不到角色。"
"Set controllerAddr to '{controllers}' before this step.":
  "请在本步骤之前把 controllerAddr 设为 '{controllers}'。"
"Start a majority of the controllers before this step.":
  "请在本步骤之前启动多数 Controller。"
"{0} cannot use the epochs or the controller data of a release before 5.1.1.":
  "{0} 无法使用 5.1.1 之前版本的 epoch 或 Controller 数据。"
"Before this step, \"clear\" the store of a controller, and \"delete\" the epoch files of a broker.":
  "请在本步骤之前用 \"clear\" 清空 Controller 的存储，用 \"delete\" 删除 Broker 的 epoch 文件。"
"{0} can become master here, and no step has shown that its log equals that of {1}. The messages that it lacks are lost.":
  "{0} 可能在此成为 Master，而没有步骤证明它的日志与 {1} 的一致。它缺少的消息会丢失。"
"Start {0} first, in a step of its own. {1}":
  "请用单独的步骤先启动 {0}。{1}"
"{0} becomes master without your topics and consumer groups.":
  "{0} 成为 Master 时没有你的 Topic 和消费者组。"
"Keep or copy config/topics.json and config/subscriptionGroup.json.":
  "请保留或复制 config/topics.json 和 config/subscriptionGroup.json。"
"No step has shown that the log of {0} equals its master's, which appends delayed messages and retries even without producers. On Apache RocketMQ, a slave that is behind here never gets in sync, so {1} cannot fail over.":
  "没有步骤证明 {0} 的日志与 Master 的一致；即使没有生产者，Master 也会追加延迟消息和重试消息。在 Apache RocketMQ 上，此时落后的 Slave 永远无法同步，{1} 因此无法主备切换。"
"As master, {0} no longer waits for a slave, so a failover loses acknowledged messages.":
  "{0} 作为 Master 不再等待 Slave，主备切换会丢失已确认的消息。"
"Add \"keep synchronous\" before this step, or set {0}.":
  "请在本步骤之前添加 \"keep synchronous\"，或设置 {0}。"
"{0} is running and writes to its store, so the store or its copy is damaged.":
  "{0} 正在运行并写入存储，存储或其副本会损坏。"
"Stop {0} before this step.":
  "请在本步骤之前停止 {0}。"
"{0} has no backup to restore.":
  "{0} 没有可恢复的备份。"
"Add \"keep\" before this step.":
  "请在本步骤之前添加 \"keep\"。"
"No step has shown that consumers have every message of {0}, including delayed messages and retries. The rest is lost with its store.":
  "没有步骤证明消费者已收到 {0} 的全部消息，包括延迟消息和重试消息。其余消息会随存储一起丢失。"
"Before the group stops, add \"forbid writes: replicas\", \"wait: nothing pending\" and \"wait: drained\", in this order.":
  "请在该组停止之前依次添加 \"forbid writes: replicas\"、\"wait: nothing pending\" 和 \"wait: drained\"。"
"The procedure is stuck here: it needs \"{0}\", but {1}.":
  "流程会卡在这里：它需要 \"{0}\"，但{1}。"
"{0} is running":
  "{0} 正在运行"
"too few controllers run":
  "运行中的 Controller 太少"
"{0} still accepts writes":
  "{0} 仍在接受写入"
"{0} accepts no writes":
  "{0} 不接受写入"
"{0} is not in controller mode":
  "{0} 不处于 Controller 模式"
"a frozen master delivers nothing":
  "冻结的 Master 不会投递任何消息"
"{0} may be behind, and no longer replicates":
  "{0} 可能落后，且已不再复制"
"This protects {name} if it restarts before its turn. Its own steps repeat the edit.":
  "这是为了防止 {name} 提前重启时缺少这些配置。它自己的步骤会重复这项修改。"
"Skip this if the rollback has already restarted {name}.":
  "如果回滚已经重启过 {name}，请跳过此项。"
"This keeps replication synchronous.":
  "这样可以保持同步复制。"
"Wait until commitLogMaxOffset is the same on all replicas of {group}:":
  "等待 {group} 所有副本的 commitLogMaxOffset 相同："
"Copy the users that the broker lacks, such as those of your own metadata provider:":
  "复制该 Broker 缺少的用户，例如你自己的元数据提供者中的用户："
"Controllers on 5.1.1 and later cannot read the data of older controllers. The new controllers start without data while the brokers keep running. Then each group stops and starts again with the new release, the old master first. On Apache releases up to 5.5.1, a slave whose log is shorter than its master's does not join the SyncStateSet, so the slaves get a copy of the running master's log before they start.":
  "5.1.1 及以后版本的 Controller 无法读取旧版 Controller 的数据。新 Controller 不带数据启动，Broker 继续运行。随后每个组停止并以新版本启动，原 Master 先启动。在 5.5.1 及之前的 Apache 版本上，日志比 Master 短的 Slave 不会加入 SyncStateSet，因此 Slave 启动前会先从运行中的 Master 复制日志。"
"If storePathEpochFile is not set, they are in ~/store up to 5.1.0. Delete them there too.":
  "如果没有设置 storePathEpochFile，在 5.1.0 及之前它们位于 ~/store。请把那里的也删除。"
"From now on, do not create or change any topic or consumer group.":
  "从现在起，不要创建或修改任何 Topic 和消费者组。"
"Convert the store. group.txt must have the output of convert --line for every replica:":
  "转换存储。group.txt 中必须有每个副本的 convert --line 输出："
"Writes continue until the master stops, so it has messages that its slaves do not have. The master starts first, so nothing is lost. On Apache releases up to 5.5.1, a slave whose log is shorter than its master's does not join the SyncStateSet, so the slaves get a copy of the running master's log before they start.":
  "写入持续到 Master 停止，因此它有 Slave 没有的消息。Master 先启动，所以不会丢失消息。在 5.5.1 及之前的 Apache 版本上，日志比 Master 短的 Slave 不会加入 SyncStateSet，因此 Slave 启动前会先从运行中的 Master 复制日志。"
"Make {0} the master. This fails unless the SyncStateSet has a broker at {1}:":
  "让 {0} 成为 Master。如果 SyncStateSet 中没有地址为 {1} 的 Broker，这条命令会失败："
"Not rehearsed:":
  "未演练："
"Rename {epochFile}, its .bak file, and brokerIdentity in {store}.":
  "重命名 {epochFile}、它的 .bak 文件，以及 {store} 中的 brokerIdentity。"
"Nothing to do: this step is only for the rehearsal.":
  "无需操作：本步骤只用于演练。"
"Stop your producers.":
  "停止你的生产者。"
"setting":
  "项配置"
"server":
  "个服务"
"Start your producers.":
  "启动你的生产者。"
"Wait until each slave of {group} reaches the commitLogMaxOffset that its master showed a moment earlier:":
  "等待 {group} 的每个 Slave 达到 Master 稍早显示的 commitLogMaxOffset："
"added by rehearse":
  "由 rehearse 添加"
"Paths are those of the files that you rehearsed with: edit the ones that your servers use. follow (docs/upgrade.md) gives each exact command, and checks each step.":
  "这里的路径来自演练所用的文件：请修改服务实际使用的文件。follow（docs/upgrade.zh-CN.md）会给出每条确切的命令，并检查每个步骤。"
"Figures of the rehearsal":
  "演练数据"
"Known issues, their workarounds, and the figures of the rehearsal":
  "已知问题、规避方法和演练数据"
"Undo: {0}":
  "撤销：{0}"
"Repeat the last command until java runs from {0}/.":
  "重复最后一条命令，直到 java 从 {0}/ 运行。"
"This must match {0}, without drop-ins that change the start:":
  "输出必须与 {0} 一致，且没有改变启动方式的 drop-in："
"Restore the configuration:":
  "恢复配置文件："
"Back up the configuration, which updateBrokerConfig rewrites:":
  "备份配置文件，updateBrokerConfig 会改写它："
"serves":
  "有响应"
"does not serve":
  "无响应"
"online":
  "在线"
"another serves":
  "另有服务可用"
"writes forbidden":
  "已禁写"
"routes refreshed":
  "路由已刷新"
"not written":
  "无写入"
"acknowledged":
  "写入正常"
"nothing pending":
  "无待投递消息"
"drained":
  "已消费完"
"aligned":
  "日志一致"
"caught up":
  "已追平"
"offsets copied":
  "位点已复制"
"read from slaves":
  "可从 Slave 读取"
"elected":
  "已当选"
"master elected":
  "已选出 Master"
"in the SyncStateSet":
  "在 SyncStateSet 中"
"led":
  "已有 Leader"
"group unknown":
  "组未注册"
"topics known":
  "Topic 齐全"
"queues built":
  "队列已构建"
"log empty":
  "日志为空"
"data in DLedger form":
  "DLedger 格式数据"
"no DLedger data":
  "无 DLedger 数据"
"no learner":
  "不是 Learner"
"accounts accepted":
  "账号可用"
"no epoch file":
  "无 epoch 文件"
"{0} has asyncLearner=true":
  "{0} 设置了 asyncLearner=true"
"Without its epochs, {0} cannot tell where its log agrees with the other replicas, so the logs can diverge.":
  "没有 epoch，{0} 无法判断自己的日志与其他副本一致到哪里，日志可能分叉。"
"The controllers no longer know {0}, so it cannot fail over.":
  "Controller 不再有 {0} 的记录，因此它无法主备切换。"
"Keep the controllers' data.":
  "请保留 Controller 的数据。"
"Stop {0} before this step. {1}":
  "请在本步骤之前停止 {0}。{1}"
"{0} starts as master on another folder, to which no step has moved its store. It loses its messages and consumer offsets.":
  "{0} 作为 Master 在另一个目录上启动，而没有步骤把存储移到那里。它会丢失消息和消费位点。"
"Keep storePathRootDir and storePathCommitLog.":
  "请保持 storePathRootDir 和 storePathCommitLog 不变。"
"After the last step, {0} has only slaves, and accepts no writes.":
  "最后一步之后，{0} 只有 Slave，不接受写入。"
"Start one of its brokers with brokerId=0 and the role of a master.":
  "请以 brokerId=0 和 Master 角色启动其中一个 Broker。"
"the trial failovers (without --no-failover)":
  "主备切换试验（不加 --no-failover）"
"the rollback (without --no-way-back)":
  "回滚（不加 --no-way-back）"
"Rehearse again, to get a result for {0}.":
  "重新演练，以得到以下各项的结果：{0}。"
"every check":
  "每项检查"
"A crash can hide acknowledged messages. {0}=true may prevent that, but is unproved, so the plan does not set it.":
  "崩溃可能使已确认的消息不可见。{0}=true 或许能避免，但未经证实，因此方案不设置它。"
"What a failure costs":
  "故障的代价"
"Settings":
  "配置"
"To decide":
  "待决事项"
"Accepted":
  "已接受"
"brokers of {0}":
  "{0} 的 Broker"
"{0} Affected: {1}.":
  "{0}受影响的版本：{1}。"
"A rollback can lose data once step {0} has started: see \"Rollback\".":
  "第 {0} 步开始之后，回滚可能丢失数据，见“回滚”一节。"
"Lost":
  "丢失"
"Writes stop":
  "写入中断"
"not checked":
  "未检查"
"not counted":
  "未能计数"
"{0} of {1}":
  "{0} / {1}"
"for good":
  "不再恢复"
"{0} by hand":
  "手工操作 {0}"
"; ":
  "；"
"no":
  "否"
"for a time not measured":
  "会中断，时长未测量"
"{0} here":
  "演练中 {0}"
"comparing acknowledged messages with stored messages":
  "正在比对已确认的消息和已存储的消息"
"trial failover: freezing the slaves, then killing the masters":
  "试切换：先暂停 Slave，再杀掉 Master"
"starting the cluster in its pre-upgrade state":
  "正在按升级前的状态启动集群"
"The earlier results do not have these files, releases, steps and options, so they are not used.":
  "之前的结果所用的文件、版本、步骤或选项与本次不同，因此不予采用。"
", plus the time to copy and read your stores":
  "，另加复制和读取存储的时间"
"The rehearsal takes {0}{1}. Your hosts are not contacted.":
  "演练需要 {0}{1}。不会连接你的主机。"
"Your files or the plan need a correction in any case, which --dry-run shows at once.":
  "无论结果如何，你的文件或方案都需要修正；--dry-run 会立即列出。"
"measuring what failures cost before and after the upgrade":
  "正在测量升级前后各种故障的代价"
"rolling back step {0} of {1}: {2}":
  "正在回滚第 {0} 步（共 {1} 步）：{2}"
"step {0} of {1}: {2}":
  "第 {0} 步（共 {1} 步）：{2}"
"Plan {0}, from {1} to {2}.":
  "方案 {0}，从 {1} 到 {2}。"
"Judged again from the saved rehearsal of {0}, with {1}. Another --name rehearses anew.":
  "本结论依据 {0} 保存的演练（{1}）重新判定。换一个 --name 即可重新演练。"
"trial failover: killing the masters, and waiting for an election":
  "试切换：杀掉 Master，等待选举"
"comparing the messages again after the rollback":
  "回滚后再次比对消息"
"Can lose":
  "可能丢失"
"Not tested":
  "未测试"
"Next":
  "下一步"
"none changes":
  "没有变化"
"Find the cause in {0}, correct it, and rehearse again.":
  "在 {0} 中查明原因，修正后再次演练。"
"Repeat the command with --accept FILE --name {0}, which takes seconds. Or choose another release or other settings.":
  "加上 --accept FILE --name {0} 重复这条命令，只需几秒。或者改用其他版本或配置。"
"Choose another release or other settings. {0} has the reports.":
  "请改用其他版本或配置。报告在 {0} 中。"
"Settle the \"Open decisions\" ({0}).":
  "处理完“待决事项”（{0} 项）。"
"Writes did not resume after a failure in a trial. Check that the remaining replicas satisfy minInSyncReplicas and inSyncReplicas, read the server logs, and rehearse again.":
  "试验中发生故障后，写入没有恢复。请确认剩余副本满足 minInSyncReplicas 和 inSyncReplicas，查看服务日志，然后再次演练。"
"Go ahead: the procedure works. The cluster can then lose acknowledged messages, which you accepted.":
  "可以执行：流程可行。升级后的集群可能丢失已确认的消息，你已接受这一风险。"
"Go ahead: the procedure works. The decisions and risks that you accepted still apply.":
  "可以执行：流程可行。你接受的决定和风险仍然存在。"
"a trial failover":
  "试切换"
"the cost of failures":
  "故障的代价"
"the runbook's commands":
  "操作手册中的命令"
"{0}: no known issue explains this, so it cannot be accepted. {1}":
  "{0}：没有已知问题能解释这一结果，因此不能接受。{1}"
"{0}: the measurement has no result. {1}":
  "{0}：测量没有结果。{1}"
"the trial with frozen slaves (a --profile with short timeouts can prevent one)":
  "暂停 Slave 的试验（超时较短的 --profile 可能使它没有结果）"
"every failure after the upgrade":
  "升级后的每种故障"
"{0} is {1} now, and {2} after the upgrade.":
  "{0}现在是“{1}”，升级后是“{2}”。"
"With SYNC_FLUSH, every send waits for the disk, which lowers throughput.":
  "使用 SYNC_FLUSH 时，每次发送都要等待刷盘，吞吐量会下降。"
"Master killed":
  "Master 被杀掉"
"Master cut off":
  "Master 断网"
"Slave stopped":
  "Slave 停止"
"In {0}":
  "Broker 组 {0}"
"Before: {0}":
  "升级前：{0}"
"After: {0}":
  "升级后：{0}"
"no group":
  "没有此 Broker 组"
"no slave":
  "没有 Slave"
"not measured; expect LOST messages":
  "未测量；预计会丢失消息"
"not measured":
  "未测量"
"no writes until it is back":
  "它恢复之前无法写入"
"outage not measured":
  "未测出中断时间"
"writes pause under 1 s":
  "写入中断不到 1 秒"
"writes back in {0}":
  "写入在 {0} 后恢复"
"nothing lost":
  "没有丢失"
"loss not measured":
  "未测出丢失情况"
"CAN LOSE the last sends":
  "可能丢失最后发送的消息"
"LOSES {0} of sends ({1})":
  "丢失 {0} 内发送的消息（{1} 条）"
"LOSES the last sends ({0})":
  "丢失最后发送的消息（{0} 条）"
"LOSES messages":
  "丢失消息"
"The loss is the known issue {0}.":
  "丢失的原因是已知问题 {0}。"
"The settings allow this loss.":
  "当前配置允许这种丢失。"
"Apache's clients can need 30 s more to find a new master.":
  "Apache 的客户端可能还需要 30 秒才能找到新的 Master。"
"See \"Open decisions\" in the runbook. To accept one, copy its entry into a file, and write the reason:":
  "详见操作手册的“待决事项”。要接受某一项，请把它的条目复制到文件中，并写明理由："
"DLedger mode ignores flushDiskType, which takes effect as {0} after the upgrade.":
  "DLedger 模式忽略 flushDiskType；升级后它以 {0} 生效。"
"Result: {0}":
  "结果：{0}"
"Not tested: {0}.":
  "未测试：{0}。"
"Next: {0}":
  "下一步：{0}"
"Runbook":
  "操作手册"
"Record":
  "记录"
"Rehearsed on a local copy, with {0}.":
  "已在本地副本上演练，使用 {0}。"
"Correct the cause, which the runbook begins with, and rehearse again.":
  "请消除操作手册开头所述的原因，然后重新演练。"
"Read the runbook, and rehearse it:":
  "请阅读操作手册，然后演练："
"Make these changes, which the runbook explains, and rehearse again.":
  "请按操作手册的说明完成这些更改，然后重新演练。"
"Read the runbook. To be guided through it in production:":
  "请阅读操作手册。如需在生产环境中逐步引导，请运行："
"whether your applications send and receive their messages":
  "你的应用能否正常收发消息"
"Check your applications, and keep the record.":
  "请检查你的应用，并保存记录。"
"Continue with this command, or add --back to roll back:":
  "用此命令继续，或加上 --back 回滚："
"the state of the cluster (--live)":
  "集群的当前状态（--live）"
"Add --live to check that on the cluster.":
  "请加上 --live，在集群上核实。"
"The rollback from the recorded position is above. follow has run none of it.":
  "以上是从已记录的进度开始的回滚。follow 没有执行其中任何一项。"
"Read it from the top, and do the entries in order. With --live, follow checks each one.":
  "请从头阅读，并按顺序执行各项。加上 --live 后，follow 会逐项检查。"
"Run follow without --back to finish the upgrade.":
  "请运行不带 --back 的 follow，完成升级。"
"The rollback is complete.":
  "回滚已完成。"
"The rollback is not complete.":
  "回滚尚未完成。"
"Do the last entries above, which follow cannot observe.":
  "请执行上面的最后几项，follow 无法观察到它们。"
"Continue with this command:":
  "用此命令继续："
"To rule that out, forbid writes to the group before that step, and let the slave catch up.":
  "要排除这种风险，请在该步骤之前禁止写入该组，并等 Slave 追上。"
"The steps, their checks and their rollback":
  "各步骤及其检查和回滚"
"If a check fails":
  "检查未通过时"
"What can the resulting cluster lose?":
  "升级后的集群可能丢失什么？"
"These periods overlap, so for a while the whole cluster refuses writes.":
  "这些时段相互重叠，因此整个集群会有一段时间拒绝写入。"
"The command of a check prints PASS or FAIL. After FAIL, repeat it for up to {0} minutes, and then see \"If a check fails\".{1}":
  "检查命令会输出 PASS 或 FAIL。输出 FAIL 时请重试，最多 {0} 分钟，之后参见“检查未通过时”。{1}"
"After the last step: Verification":
  "最后一步之后：验证"
"This belongs to {0}, which has the warnings.":
  "本文件是 {0} 的附录，相关警告见该文件。"
" Check on {0}:":
  " 在 {0} 上检查："
"The controllers report a master of {0}.":
  "Controller 报告 {0} 有 Master。"
"Each running controller reports the same leader.":
  "每个运行中的 Controller 都报告同一个 Leader。"
"The controllers know no replica of {0}.":
  "Controller 中没有 {0} 的任何副本。"
"The configuration of {0} has slaveReadEnable=true.":
  "{0} 的配置中有 slaveReadEnable=true。"
"Set it, and restart the slave.":
  "请加上该配置，并重启 Slave。"
"Each running slave of {0} has what the master had a moment earlier.":
  "{0} 中每个运行中的 Slave 都已追上 Master 片刻之前的进度。"
"The commitLogMaxOffset of {0} does not change for a minute.":
  "{0} 的 commitLogMaxOffset 一分钟内没有变化。"
"Each running slave of {0} has the consumer offsets that the master had a minute earlier.":
  "{0} 中每个运行中的 Slave 都已有 Master 一分钟前的消费位点。"
"{0} holds back no message. Only the check of the master (BID 0) has to pass.":
  "{0} 没有暂存任何消息。只需 Master（BID 0）的检查通过。"
"The commitLogMaxOffset of {0} is still the one that the other replicas had when they stopped.":
  "{0} 的 commitLogMaxOffset 仍与其他副本停止时相同。"
"If it has grown, start the other replicas again, and repeat the check \"aligned\".":
  "如果它增长了，请重新启动其他副本，并重做“aligned”检查。"
"{0} responds.":
  "{0} 有响应。"
"The NameServers list the master and every running slave of {0}.":
  "NameServer 列出了 {0} 的 Master 和每个运行中的 Slave。"
"Messages arrive in {0}.":
  "有消息写入 {0}。"
"Producers need up to 30 s to return to a group, and this check cannot pass while none is sending. Read their logs.":
  "生产者最多需要 30 秒才会重新向该组发送；没有生产者发送时，此项检查无法通过。请查看生产者的日志。"
"No NameServer lists a writable queue of {0}.":
  "任何 NameServer 都没有列出 {0} 的可写队列。"
"Swap the two brokers, as the step says.":
  "请按该步骤的说明对调这两个 Broker。"
"{0} has accepted writes for 30 s, so that producers know it again.":
  "{0} 已恢复写入 30 秒，生产者已重新发现它。"
"Not rehearsed yet. The order of its steps breaks no rule.":
  "尚未演练。步骤顺序没有违反任何规则。"
"Unknown: a part of it was not rehearsed, or not checked.":
  "未知：有一部分没有演练，或没有检查。"
"Yes.":
  "可行。"
"No.":
  "不可行。"
"No: the order of its steps can do harm.":
  "不可行：步骤顺序可能造成损害。"
"Does this procedure work? {0}":
  "这套流程可行吗？{0}"
"Do not go ahead: the steps passed, but the resulting cluster failed a trial failover.":
  "请勿执行：各步骤已通过，但升级后的集群未通过主备切换试验。"
"Go ahead: the procedure works.":
  "可以执行：流程可行。"
"Producers skipped {0} for up to {1}, during step {2}. No send failed or waited, so that is no outage. A producer of ordered messages chooses among fewer queues meanwhile, so messages with one key can be consumed out of order.":
  "在第 {2} 步期间，生产者跳过了 {0}，最长 {1}。没有发送失败或等待，因此这不算停写。顺序消息的生产者在此期间可选的队列变少，同一个键的消息可能被乱序消费。"
"After the upgrade, a failover of {0} loses acknowledged messages, although its replication was synchronous before.":
  "升级之后，{0} 的主备切换会丢失已确认的消息，尽管它原本使用同步复制。"
"the {0}":
  "{0}"
"This plan leaves {0} on {1}.":
  "此方案让 {0} 继续运行 {1}。"
"This plan assumes that {0} already run {1}. Their upgrade is not rehearsed.":
  "此方案假定 {0} 已运行 {1}，不演练它们的升级。"
" {0} has a known issue: {1}":
  "{0} 有一个已知问题：{1}"
"The last messages of a lost master, because no slave confirms the sends to {0}.":
  "发往 {0} 的消息不等待 Slave 确认，Master 故障时最后写入的消息可能丢失。"
"The known issues of this release are not recorded.":
  "没有该版本已知问题的记录。"
"accepted":
  "已接受"
"new, and not accepted":
  "新增，尚未接受"
"as before the upgrade":
  "与升级前相同"
"Known issues that lose messages under rare conditions: {0}, of which this upgrade adds {1}. The runbook lists them under \"Verification\".":
  "在罕见条件下会丢失消息的已知问题有 {0} 个，其中 {1} 个由本次升级引入。详见操作手册的“验证”一节。"
"Plan {0}, from {1} to {2}: {3}":
  "方案 {0}，从 {1} 到 {2}：{3}"
"Rare losses that remain after the upgrade":
  "升级后仍然存在的罕见丢消息问题"
"The last messages before a power loss, because the sends to {0} do not wait for the disk (ASYNC_FLUSH).":
  "发往 {0} 的消息不等待刷盘（ASYNC_FLUSH），断电时最后写入的消息可能丢失。"
"No loss is known, which does not prove that there is none.":
  "没有已知的丢失，但这不能证明不会丢失。"
"nothing":
  "零条消息"
"After the last step, {0} requires more replicas than it has, and acknowledges no message.":
  "最后一步之后，{0} 要求的副本数多于实际数量，不会确认任何消息。"
"Set inSyncReplicas and minInSyncReplicas to at most {0}.":
  "请把 inSyncReplicas 和 minInSyncReplicas 设为不超过 {0}。"
"After the last step, {0} cannot fail over, because learners are never elected.":
  "最后一步之后，{0} 无法主备切换，因为 Learner 不会当选。"
"Keep two replicas without asyncLearner.":
  "请保留两个未设置 asyncLearner 的副本。"
"The producers stop here, and no later step starts them.":
  "生产者在此停止，之后没有步骤再启动它们。"
"Add \"load: on\" at the end.":
  "请在最后添加 \"load: on\"。"
"Handle one group at a time, in a block \"for: each group\".":
  "请在 \"for: each group\" 块中逐组处理。"
"Finish one group at a time: {0} must accept writes again before this step.":
  "请逐组完成：{0} 必须在本步骤之前恢复写入。"
"No group accepts writes after this step, so every send fails.":
  "本步骤之后没有任何组接受写入，所有发送都会失败。"
"{0} If the whole cluster is meant to be down, stop the producers first, with \"load: off\".":
  "{0}如果本来就要停掉整个集群，请先用 \"load: off\" 停止生产者。"
"Only {0} of {1} controllers run after this step. Without a majority, no group can fail over.":
  "本步骤之后，{1} 个 Controller 中只有 {0} 个在运行。没有多数派，任何组都无法主备切换。"
"Stop one controller at a time, and start it before the next one stops, in a block \"for: each controller\".":
  "请在 \"for: each controller\" 块中逐个停止 Controller，并在停止下一个之前启动它。"
"Start the controller of {0} before this step, so that only one is down at a time.":
  "请在本步骤之前启动 {0} 的 Controller，保证同一时间只停一个。"
"After this step, a majority of the controllers lacks the record of each group's master and epoch. No group can fail over, and a broker that restarts can become master with a shorter log.":
  "本步骤之后，多数 Controller 没有各组的 Master 和 epoch 记录。任何组都无法主备切换，重启的 Broker 可能带着较短的 CommitLog 成为 Master。"
"Keep the controllers' stores. To rebuild one, empty only that one while the others run.":
  "请保留 Controller 的存储。如需重建其中一个，请在其他 Controller 运行时只清空这一个。"
"Start a controller that has the data first, and then the new ones, one at a time.":
  "请先启动有数据的 Controller，再逐个启动新的 Controller。"
"Before this step, set controllerStorePath to the folder that has the controller's data.":
  "请在本步骤之前，把 controllerStorePath 设为存有该 Controller 数据的目录。"
"{0} loses its majority with this step, so it has no master while producers still send to it.":
  "{0} 在本步骤失去多数派，生产者仍在向它发送，而它没有 Master。"
"Restart one replica at a time, in a block \"for: each slave\". If the group is meant to be down, forbid writes before this step.":
  "请在 \"for: each slave\" 块中逐个重启副本。如果本来就要停掉该组，请在本步骤之前禁止写入。"
"Start a slave, and wait until it is in the SyncStateSet, before the master stops. If the group is meant to be down, forbid writes before this step.":
  "请在停止 Master 之前启动一个 Slave，并等它加入 SyncStateSet。如果本来就要停掉该组，请在本步骤之前禁止写入。"
"Start a majority of the controllers, with their data, before this step.":
  "请在本步骤之前启动多数 Controller，并保留其数据。"
"{0} starts on 4.x, which ignores enableControllerInNamesrv, so it runs no controller.":
  "{0} 以 4.x 启动，该版本忽略 enableControllerInNamesrv，因此不会运行 Controller。"
"{0} starts while {1} still runs as the same controller.":
  "{0} 启动时，{1} 仍在以同一个 Controller 的身份运行。"
"{0} starts as the controller {1}, although its peer list gives that id to {2}.":
  "{0} 以 Controller {1} 的身份启动，但它的成员列表把这个 id 分给了 {2}。"
"Unset enableControllerInNamesrv on {0} and restart it, before the other controller starts.":
  "请在另一个 Controller 启动之前，删除 {0} 的 enableControllerInNamesrv 并重启它。"
"Stop {0} for good before the other controller starts.":
  "请在另一个 Controller 启动之前永久停止 {0}。"
"{0} does not start with brokerRole=SLAVE and brokerId={1}.":
  "{0} 在 brokerRole=SLAVE 且 brokerId={1} 时无法启动。"
"The controllers no longer know {0}, so they count its epochs from 1 again. {1} still has the old ones, and can truncate its log.":
  "Controller 已不认识 {0}，会从 1 重新计算它的 epoch。{1} 仍有旧的 epoch，可能截断自己的 CommitLog。"
"Keep the controllers' stores. If they must start afresh, add \"set leftovers aside: replicas\" before this step.":
  "请保留 Controller 的存储。如果必须从头开始，请在本步骤之前添加 \"set leftovers aside: replicas\"。"
"{0} leaves {1}, so it no longer replicates that group, and consumers lose their offsets in it.":
  "{0} 会离开 {1}，不再复制该组，消费者也会丢失在该组的位点。"
"Keep brokerName.":
  "请保留 brokerName。"
"{0} registers with no NameServer, so clients cannot find it.":
  "{0} 不向任何 NameServer 注册，客户端找不到它。"
"{0} loses the offsets of its consumer groups, so they repeat or skip messages.":
  "{0} 会丢失各消费者组的位点，消费者会重复或跳过消息。"
"Keep config/consumerOffset.json.":
  "请保留 config/consumerOffset.json。"
"Start a replica that is no learner first.":
  "请先启动一个不是 Learner 的副本。"
"Start {0} before this step.":
  "请在本步骤之前启动 {0}。"
"Move this step before the stop of the master, or after its start.":
  "请把本步骤移到停止 Master 之前，或启动 Master 之后。"
"Add \"forbid writes: master\" before this step.":
  "请在本步骤之前添加 \"forbid writes: master\"。"
"Add \"allow writes: master\" before this step.":
  "请在本步骤之前添加 \"allow writes: master\"。"
"Restart its brokers with enableControllerMode before this step.":
  "请在本步骤之前，用 enableControllerMode 重启该组的 Broker。"
"Move this step before \"freeze\".":
  "请把本步骤移到 \"freeze\" 之前。"
"Move this step before the first broker stops.":
  "请把本步骤移到停止第一个 Broker 之前。"
"Migrate the broker group":
  "迁移 Broker 组"
"Producers return to {group} within 30 s. Close no other group before that.":
  "生产者会在 30 秒内重新向 {group} 发送。在此之前不要关闭其他组。"
"Restart the broker group":
  "重启 Broker 组"
"The servers are upgraded one at a time: NameServers, controllers, and then the slaves and the master of each group. When a master stops, another replica takes over before it is restarted. If there are other groups, they take the writes meanwhile.":
  "逐个升级服务：先是 NameServer 和 Controller，再是每个组的 Slave 和 Master。Master 停止后，另一个副本会在它重启之前接管。如果还有其他组，写入在此期间由它们承担。"
"The NameServers are upgraded one at a time. Then each group in turn refuses writes, upgrades its slaves and its master, and accepts writes again. The cluster has no controllers before or after the upgrade.":
  "先逐个升级 NameServer。然后各组依次禁止写入，升级 Slave 和 Master，再恢复写入。集群在升级前后都没有 Controller。"
"{0} becomes master with an empty store, so the messages that {1} has are lost.":
  "{0} 会以空存储成为 Master，{1} 上的消息因此丢失。"
"Keep the store of {0}, or make {1} the master first. Empty only the store of a slave.":
  "请保留 {0} 的存储，或先让 {1} 成为 Master。只能清空 Slave 的存储。"
"Keep the commit log, or drain the group. {0}":
  "请保留 CommitLog，或先排空该组。{0}"
"After this step, no slave can take over from {0}, so {1} cannot fail over.":
  "本步骤之后，没有 Slave 能接替 {0}，因此 {1} 无法主备切换。"
"{0} starts with another {1} than {2}, so it cannot rejoin the other controllers.":
  "{0} 启动时的 {1} 与 {2} 不同，因此无法重新加入其他 Controller。"
"Keep {0}. It cannot be changed one controller at a time.":
  "请保留 {0}。它不能逐个 Controller 修改。"
"If another group's master takes the address of a slave's master, the slave truncates its log to the stranger's, and can then be elected.":
  "如果另一个组的 Master 占用了某个 Slave 的 Master 的地址，该 Slave 会按这个陌生 Master 的日志截断自己的日志，之后还可能当选。"
"If brokers can get each other's IP addresses, as pods can, give the brokers of each group ports that no other group uses. A stranger then does not listen where the slave dials.":
  "如果 Broker 之间可能互换 IP 地址（例如 Pod），请让每个组的 Broker 使用其他组都不用的端口。这样，Slave 连接的地址上就不会有陌生的 Broker 在监听。"
"No replica of {0} runs after this step, so its consumers get nothing, while producers still send to it.":
  "本步骤之后 {0} 没有任何副本在运行，消费者读不到消息，而生产者仍在向它发送。"
"{0} stops, although no step has shown that {1} is back. Both can be down at once.":
  "还没有步骤证明 {1} 已经恢复，{0} 就停止了。两者可能同时不可用。"
"Wait for {0} before this step: remove \"after\" from its start, which then waits by itself.":
  "请在本步骤之前等待 {0}：去掉其启动步骤的 \"after\"，该步骤就会自行等待。"
"{0} was killed, not stopped. A killed broker can lose messages and consumer offsets, and the runbook has no command for that step.":
  "{0} 是被杀掉的，而不是正常停止的。被杀掉的 Broker 可能丢失消息和消费位点，而且操作手册中没有该步骤的命令。"
"Forbid writes, let the slaves catch up, and use \"stop\". To try a crash in the rehearsal, end it with \"mend\".":
  "请先禁止写入，等 Slave 追上，再使用 \"stop\"。如果只想在演练中试验崩溃，请用 \"mend\" 结束它。"
"{0} loses its log, and no step has shown that {1} has all of it. An empty master does not get its messages back from a slave.":
  "{0} 会失去它的日志，而没有步骤证明 {1} 拥有完整的日志。空的 Master 不会从 Slave 取回消息。"
"The leader of the controllers is {0}.":
  "Controller 的 Leader 是 {0}。"
"{0} refuses connections a minute after its start.":
  "{0} 在启动一分钟后拒绝连接。"
"No NameServer lists a broker of {0}.":
  "没有任何 NameServer 列出 {0} 的 Broker。"
" First export OLD_HOME as the folder of the old release.":
  "请先把 OLD_HOME 导出为旧版本的目录。"
"Copy both files from the backup of the store. The list to compare with is the one that this check saved on the same host while the group ran.":
  "请从存储目录的备份中复制这两个文件。用于比较的列表，是该组运行期间本检查在同一主机上保存的那一份。"
"The commit logs of {0} end at different offsets.":
  "{0} 各副本的 CommitLog 结束于不同的位点。"
"This check cannot pass while no producer is sending.":
  "没有生产者在发送时，本检查无法通过。"
"The check \"still aligned\" passed before the last replica of {0} stopped.":
  "在 {0} 的最后一个副本停止之前，检查 \"still aligned\" 已通过。"
"Start the replicas again, and repeat the steps from the check \"aligned\".":
  "请重新启动各副本，并从检查 \"aligned\" 起重复这些步骤。"
"The commit logs of all replicas of {0} end with the same file.":
  "{0} 所有副本的 CommitLog 以相同的文件结尾。"
"After a failover, a topic that was deleted and created again serves its deleted messages in place of the new ones.":
  "故障切换后，删除后重新创建的 Topic 会返回已删除的消息，而不是新消息。"
"Stop the topic's producers, and wait until its queues end at the same offsets on every replica. Then send the deletion to each slave too, with deleteTopicInBroker of the admin API, because mqadmin deleteTopic reaches only the masters.":
  "先停止该 Topic 的生产者，等到它的队列在每个副本上的最大位点都相同。mqadmin deleteTopic 只发给 Master，因此还要用管理 API 的 deleteTopicInBroker 把删除请求发给每个 Slave。"
"With split registration, a change of brokerPermission reaches only some routes, so producers keep sending to a read-only broker.":
  "启用分批注册时，brokerPermission 的修改只更新部分路由，生产者会继续向只读的 Broker 发送消息。"
"Restart the consumers of this group's topics before it accepts writes again. They would keep their positions in the emptied queues, and skip new messages.":
  "在该组恢复写入之前，重启其 Topic 的消费者。否则它们会沿用在已清空队列中的位置，从而跳过新消息。"
"Host":
  "主机"
"Server":
  "服务"
"Now":
  "当前"
"Afterwards":
  "之后"
"{0}, controller":
  "{0}，Controller"
"{0}, NameServer with a controller":
  "{0}，内嵌 Controller 的 NameServer"
"embedded controller":
  "内嵌 Controller"
"back to {0}":
  "退回 {0}"
"retired":
  "下线"
"Nothing to do: by your files, the servers already have the release and the mode of the plan {0}.":
  "无需操作：根据你的文件，各服务已经处于方案 {0} 的版本和模式。"
"The steps change only these groups: {0}.":
  "这些步骤只变更以下 Broker 组：{0}。"
"Are these hosts different machines: {0}? Your files do not show it, so the effect of losing one is unknown. Write each host the same way everywhere, or name the host of each broker's file with --host or --hosts-by-folder.":
  "这些主机是不同的机器吗：{0}？从你的文件中无法判断，因此不知道失去其中一台的影响。请在各处用同一种写法表示每台主机，或用 --host 或 --hosts-by-folder 指定每个 Broker 配置文件所在的主机。"
"Retire":
  "下线"
"Add \"start\" after this step. If the server is to leave the cluster, write \"retire\" in place of \"stop\".":
  "在这一步之后添加 \"start\"。如果该服务要退出集群，请把 \"stop\" 改为 \"retire\"。"
"Keep it from starting again, and remove {address} from the NameServer addresses of every broker and client.":
  "防止它再次启动，并从每个 Broker 和客户端的 NameServer 地址中删除 {address}。"
"Keep it from starting again.":
  "防止它再次启动。"
"Keep it from starting again. Keep its store, {store}, as long as you may want to roll back.":
  "防止它再次启动。只要还可能回滚，就保留它的存储目录 {store}。"
"The last messages before a power loss, because DLedger mode ignores flushDiskType, and the sends to {0} do not wait for the disk.":
  "断电前的最后一批消息，因为 DLedger 模式忽略 flushDiskType，发往 {0} 的消息不等待刷盘。"
"Prepare a copy of {0} that switches the release. The number of changed lines must be {1}:":
  "预备 {0} 的拷贝，用于切换版本。改动的行数必须是 {1}："
"This rollback adds a known issue of the old release. {0}":
  "此次回滚会引入旧版本的一个已知问题。{0}"
"Step {0} elects a master while its group accepts writes. {1} To rule that out, forbid writes to all replicas before that step.":
  "第 {0} 步在 Broker 组接受写入时选举 Master。{1} 要排除这种情况，请在该步骤之前禁止向所有副本写入。"
"The steps of the rollback":
  "回滚的步骤"
"In a new shell, first paste the block \"In every new shell\" of the maintenance window.":
  "在新的 shell 中，请先粘贴维护窗口中“在每个新的 shell 中”的命令块。"
"In every new shell":
  "在每个新的 shell 中"
"Paste this first, on each host. Without it, a block that runs mqadmin stops with \"command not found\".":
  "请先在每台主机上粘贴这段命令。否则，运行 mqadmin 的命令块会以 \"command not found\" 停止。"
"Roll back from here, after \"Before the first rollback\"":
  "从这里回滚（先完成“第一次回滚之前”）"
"Roll back from here":
  "从这里回滚"
"Check that the old release is still in {0}:":
  "检查旧版本是否仍在 {0}："
"{0} has enableSplitRegistration=true, so only some routes show the change, and producers keep sending to it.":
  "{0} 设置了 enableSplitRegistration=true，因此只有部分路由会反映这项改动，生产者会继续向它发送。"
"Turn split registration off first, with \"mqadmin: updateBrokerConfig -b {address} -k enableSplitRegistration -v false\".":
  "请先用 \"mqadmin: updateBrokerConfig -b {address} -k enableSplitRegistration -v false\" 关闭分批注册。"
"{0} becomes master without a restart, and gives new messages the queue offsets of old ones.":
  "{0} 未经重启就成为 Master，会把旧消息的队列位点分配给新消息。"
"Stop it, \"set\" brokerRole and brokerId, and start it.":
  "请停止它，用 \"set\" 设置 brokerRole 和 brokerId，再启动它。"
"Messages of {0} can still reach a replica after its deletion. That can crash the broker, or bring the deleted messages back after a failover.":
  "{0} 被删除后，它的消息仍可能到达某个副本。这可能使 Broker 崩溃，或使已删除的消息在故障切换后重新出现。"
"Stop the producers with \"load: off\", or close the topic with \"mqadmin: updateTopic\" and -p 4. Then add \"wait: caught up\".":
  "请用 \"load: off\" 停止生产者，或用 \"mqadmin: updateTopic\" 加 -p 4 关闭该 Topic。然后添加 \"wait: caught up\"。"
"The earlier deletion did not reach {0}. After a failover, its old queues or offsets hide new messages.":
  "之前的删除没有到达 {0}。故障切换后，它的旧队列或旧位点会掩盖新消息。"
"Delete on every slave too: a consumer group with deleteSubGroup -b, and a topic in a \"run\" step that calls deleteTopicInBroker of the admin API.":
  "请在每个 Slave 上也执行删除：消费者组用 deleteSubGroup -b，Topic 则用一个调用管理 API deleteTopicInBroker 的 \"run\" 步骤。"
"Every broker of {0} runs. A master that is removed stays master, and its SyncStateSet can no longer change.":
  "{0} 的所有 Broker 都在运行。被移除的 Master 仍是 Master，而且它的 SyncStateSet 无法再改变。"
"Retire the broker before this step.":
  "请在本步骤之前下线该 Broker。"
"Keep {0}, or give its work to another server first.":
  "请保留 {0}，或先把它的工作交给另一个服务。"
"After the last step, {0} does not register with {1}, so the clients that ask that NameServer cannot find it.":
  "最后一步之后，{0} 不向 {1} 注册，因此询问该 NameServer 的客户端找不到它。"
"Restart every broker with namesrvAddr set to '{namesrvs}', or retire {0}.":
  "请把每个 Broker 的 namesrvAddr 设为 '{namesrvs}' 并重启，或者下线 {0}。"
"{0} keeps its epoch file, with which a later move to controller mode can erase its commit log.":
  "{0} 保留了 epoch 文件，以后再迁移到 Controller 模式时，该文件可能导致它的 CommitLog 被清空。"
"Add \"set leftovers aside: replicas\" and \"forget group: master\" after this step.":
  "请在本步骤之后添加 \"set leftovers aside: replicas\" 和 \"forget group: master\"。"
"After the last step, the controllers have no majority, so {0} cannot fail over.":
  "最后一步之后，Controller 不足多数，因此 {0} 无法故障切换。"
"Before this step, restart every broker with a namesrvAddr that lists a NameServer that runs.":
  "请在本步骤之前重启每个 Broker，并让其 namesrvAddr 列出一个正在运行的 NameServer。"
"{0} cannot start on 4.x, which has no controllers.":
  "{0} 无法在 4.x 上启动，该版本没有 Controller。"
"Leave it on the new release, or retire it.":
  "请让它留在新版本上，或将它下线。"
"{0} becomes the fixed master of {1}, but another replica may have been master since. The messages that {2} lacks are lost, and a slave with a longer log stops replicating.":
  "{0} 成为 {1} 的固定 Master，但其间可能有另一个副本当过 Master。{2} 缺少的消息会丢失，CommitLog 更长的 Slave 会停止复制。"
"Before the first broker stops, add \"forbid writes: replicas\", \"wait: caught up\" and \"elect: master\".":
  "请在第一个 Broker 停止之前添加 \"forbid writes: replicas\"、\"wait: caught up\" 和 \"elect: master\"。"
"{0} leaves with its log, and no step has shown that {1} has all of it.":
  "{0} 带着它的 CommitLog 离开，而没有步骤表明 {1} 拥有其全部内容。"
"Forbid writes, and add \"wait: not written\" and \"wait: aligned\" before this step.":
  "请禁止写入，并在本步骤之前添加 \"wait: not written\" 和 \"wait: aligned\"。"
"Most replicas of {0} have no log after this step. They can elect one of their own, and the log is lost.":
  "本步骤之后，{0} 的多数副本没有日志。它们可能从自己当中选出 Leader，日志因此丢失。"
"Empty one replica at a time, and add \"wait: caught up\" after its start.":
  "请每次只清空一个副本，并在它启动之后添加 \"wait: caught up\"。"
"{0} still has its own log and queues, which do not fit the copy.":
  "{0} 仍有自己的 CommitLog 和队列，它们与拷贝不匹配。"
"Add \"clear: { except: [config, brokerIdentity] }\" before this step.":
  "请在本步骤之前添加 \"clear: { except: [config, brokerIdentity] }\"。"
"{0} starts with the broker id of {1}. The controllers take the two for one broker, so both can be master.":
  "{0} 会以 {1} 的 Broker id 启动。Controller 会把二者当作同一个 Broker，因此二者可能同时是 Master。"
"Leave brokerIdentity out of the copy: use \"clear: { except: [brokerIdentity] }\" and \"seed\", or \"delete\" that file before this step.":
  "请不要复制 brokerIdentity：使用 \"clear: { except: [brokerIdentity] }\" 和 \"seed\"，或在本步骤之前用 \"delete\" 删除该文件。"
"{0} still has the epochs of an earlier time in controller mode, and can truncate its log.":
  "{0} 仍有上一次处于 Controller 模式时的 epoch，可能截断自己的 CommitLog。"
"Before the group enters controller mode again, add \"set leftovers aside: replicas\" and \"forget group: master\".":
  "请在 Broker 组再次进入 Controller 模式之前添加 \"set leftovers aside: replicas\" 和 \"forget group: master\"。"
"Keep or copy the epoch file together with the commit log, or unset enableControllerMode before this step.":
  "请把 epoch 文件与 CommitLog 一起保留或复制，或在本步骤之前删除 enableControllerMode。"
"{0} gets a new broker id, and the controllers elect only the old ones. {1} can stay without a master.":
  "{0} 会得到新的 Broker id，而 Controller 只选举旧的 id。{1} 可能一直没有 Master。"
"Keep brokerIdentity. If the group has left controller mode meanwhile, add \"forget group: master\" before this step.":
  "请保留 brokerIdentity。如果 Broker 组其间离开过 Controller 模式，请在本步骤之前添加 \"forget group: master\"。"
"{0} copies the log again, but leaves the older messages out of its queues. Consumers miss them once it is master.":
  "{0} 会重新复制 CommitLog，但较早的消息不会进入它的队列。它成为 Master 后，消费者会漏掉这些消息。"
"Remove the queues too: use \"clear: { except: [config, brokerIdentity] }\" and \"seed\".":
  "请同时删除队列：使用 \"clear: { except: [config, brokerIdentity] }\" 和 \"seed\"。"
"The controllers can elect {0}, whose log a step has removed or replaced. The other replicas then discard the messages that it lacks.":
  "Controller 可能选中 {0}，而它的 CommitLog 已被某个步骤删除或替换。其他副本随后会丢弃它缺少的消息。"
"Start {0} first, in a step of its own.":
  "请先在单独的步骤中启动 {0}。"
"{0} started with an empty store, and may have copied only the newest file of the log. Consumers cannot get the older messages from it.":
  "{0} 以空存储启动过，可能只复制了 CommitLog 的最新文件。消费者无法从它得到较早的消息。"
"Give {0} the whole log before it starts, with \"{1}\".":
  "请在 {0} 启动之前用 \"{1}\" 给它完整的 CommitLog。"
"{0} can become master here. It joins the SyncStateSet before it has its log and its queues, so it can refuse writes or lose messages.":
  "{0} 可能在此成为 Master。它在拥有 CommitLog 和队列之前就会加入 SyncStateSet，因此可能拒绝写入或丢失消息。"
"Add \"wait: queues built\" for it before this step.":
  "请在本步骤之前为它添加 \"wait: queues built\"。"
"{0} can become master here, before it has copied the topic or the consumer group of the previous step.":
  "{0} 可能在此成为 Master，而它还没有复制上一步的 Topic 或消费者组。"
"Add \"wait: topics known\" before this step.":
  "请在本步骤之前添加 \"wait: topics known\"。"
"The master of {0} does not wait for {1}. The messages that {2} lacks are lost with this election.":
  "{0} 的 Master 不等待 {1}。{2} 缺少的消息会随这次选举丢失。"
"Add \"forbid writes: replicas\" and \"wait: caught up\" before this step.":
  "请在本步骤之前添加 \"forbid writes: replicas\" 和 \"wait: caught up\"。"
"{0} is a learner, which no master waits for. The election fails or, if it is unclean, loses messages.":
  "{0} 是 Learner，没有 Master 会等待它。选举会失败；如果允许选举未同步的副本，则会丢失消息。"
"Restart it without asyncLearner, and wait until it is in the SyncStateSet.":
  "请去掉 asyncLearner 后重启它，并等到它进入 SyncStateSet。"
"Wait for \"caught up\" instead.":
  "请改为等待 \"caught up\"。"
"If this shows {0} as MasterAddr, skip the next command:":
  "如果这里显示 MasterAddr 是 {0}，请跳过下一条命令："
"Return groups from controller mode to fixed roles":
  "把 Broker 组从 Controller 模式恢复为固定角色"
"Each group refuses writes until its earlier master has every message and is master again. Then its brokers restart with their earlier release and settings. The NameServers, the controllers and the other groups stay as they are.":
  "各 Broker 组拒绝写入，直到原来的 Master 拥有全部消息并重新成为 Master。随后其 Broker 以原来的版本和设置重启。NameServer、Controller 和其他 Broker 组保持不变。"
"Return the broker group to fixed roles":
  "把 Broker 组恢复为固定角色"
"If a replica cannot get in sync, stay in controller mode until you have rebuilt it: see resync-replica in docs/reference/procedures.md.":
  "如果某个副本无法同步，请留在 Controller 模式，直到重建了该副本：见 docs/reference/procedures.md 中的 resync-replica。"
"The epoch files no longer describe the log. To return to controller mode, finish these steps, and plan a new move.":
  "epoch 文件不再与 CommitLog 对应。要回到 Controller 模式，请完成这些步骤，再规划一次新的迁移。"
"Add NameServers":
  "添加 NameServer"
"The new NameServers start. Then each group in turn refuses writes, and its brokers restart with the new list of NameServers. Give clients that list only after the last step.":
  "先启动新的 NameServer。然后各 Broker 组依次拒绝写入，其 Broker 以新的 NameServer 列表重启。请在最后一步之后才把该列表交给客户端。"
"Start the new NameServers":
  "启动新的 NameServer"
"Register the broker group with the new NameServers":
  "让 Broker 组向新的 NameServer 注册"
"Can you do without the older messages on {0}? A replica that starts with an empty store may copy only the newest file of the log, and consumers miss the rest if it becomes master. To rule that out, give it a copy of the master's log before it starts.":
  "{0} 上可以没有较早的消息吗？以空存储启动的副本可能只复制 CommitLog 的最新文件，它成为 Master 后，消费者会漏掉其余消息。要排除这种情况，请在它启动之前给它一份 Master 的 CommitLog 拷贝。"
"{0} no longer registers with {1}, so the clients that ask that NameServer cannot find it.":
  "{0} 不再向 {1} 注册，因此询问该 NameServer 的客户端找不到它。"
"Keep {0} in namesrvAddr until it is retired.":
  "在 {0} 下线之前，请把它保留在 namesrvAddr 中。"
"When you forward a consumed message, build a new message.":
  "转发已消费的消息时，请新建一条消息。"
"Elect a slave manually only when mqadmin haStatus on the master shows that it is in sync.":
  "只有在 Master 上运行 mqadmin haStatus 显示某个 Slave 已同步时，才手动选举它。"
"Change brokerRole and brokerId in the file, and restart the broker.":
  "在配置文件中修改 brokerRole 和 brokerId，然后重启 Broker。"
"Send the mapping of a static topic to every broker of the group, including the slaves.":
  "把静态 Topic 的映射发送给该组的每个 Broker，包括 Slave。"
"Use a property instead of the flag.":
  "用消息属性代替 flag。"
"Restart the broker. It then reads the minimum offset from the queue itself.":
  "重启 Broker，它随后会从队列本身读取最小位点。"
"Let NTP slew the clock instead of stepping it.":
  "让 NTP 平滑调整时钟，不要跳变。"
"Back up config/delayOffset.json, and check the file before consumers resume.":
  "备份 config/delayOffset.json，并在消费者恢复消费之前检查该文件。"
"Make consumers ignore duplicate messages. A shorter transactionOpBatchInterval (3000 by default) reduces their number.":
  "让消费者忽略重复消息。缩短 transactionOpBatchInterval（默认 3000）可以减少重复。"
"Set appendTopicForTimerDeleteKey=true until those messages are past their delivery time.":
  "设置 appendTopicForTimerDeleteKey=true，直到这些消息都过了投递时间。"
"Remove disappearTimeAfterStart, or keep it below 90000.":
  "删除 disappearTimeAfterStart，或让它小于 90000。"
"Keep controllerHeartBeatTimeoutMills well above 5000 on every broker (10000 is the default). Then the second request succeeds.":
  "在每个 Broker 上让 controllerHeartBeatTimeoutMills 明显大于 5000（默认 10000），这样第二次请求就会成功。"
"List the controllers' addresses in controllerAddr, and set fetchControllerAddrByDnsLookup=false.":
  "在 controllerAddr 中列出各 Controller 的地址，并设置 fetchControllerAddrByDnsLookup=false。"
"Kill a replaced master that cannot reach the controllers, so that it does not unregister.":
  "如果已被替换的 Master 连不上 Controller，请强制终止它，以免它注销自己。"
"Restart the broker when it answers every send with \"system busy\" although it has no load.":
  "如果 Broker 没有负载，却对每次发送都返回 \"system busy\"，请重启它。"
"Lower registerBrokerTimeoutMills, which limits the delay; for example to 3000, if a registration with all your topics takes less than that.":
  "调低 registerBrokerTimeoutMills，它决定延迟的上限；例如，若带上全部 Topic 的一次注册用时不到 3000 毫秒，可设为 3000。"
"Set haHousekeepingInterval on every broker to the longest stall that you accept, but above haSendHeartbeatInterval (5000).":
  "在每个 Broker 上把 haHousekeepingInterval 设为你能接受的最长停顿时间，但要大于 haSendHeartbeatInterval（5000）。"
"Turn split registration off before you change the permission of a broker.":
  "修改 Broker 的权限之前，先关闭分批注册。"
"Add 1 in dashboards and alerts.":
  "在监控面板和告警中加 1。"
"Do not probe the HA port, and restart a master whose slaves reconnect often.":
  "不要探测 HA 端口；如果某个 Master 的 Slave 频繁重连，请重启该 Master。"
"Run updateColdDataFlowCtrGroupConfig with -b for every broker of the group, and again after a broker restarts.":
  "对该组的每个 Broker 运行带 -b 的 updateColdDataFlowCtrGroupConfig，Broker 重启后再运行一次。"
"Write each change into the configuration file of every controller too.":
  "把每项修改也写入每个 Controller 的配置文件。"
"Stop brokers with mqshutdown. Delivery is not affected, and you can still look up a message by the offsetMsgId that its producer received.":
  "用 mqshutdown 停止 Broker。投递不受影响，仍可用生产者收到的 offsetMsgId 查找消息。"
"Reset to an earlier time, such as one second before.":
  "重置到更早的时间，例如提前一秒。"
"Set messageIndexSafe=true; startup after a crash then takes longer. Delivery is not affected, and you can still look up messages by offsetMsgId.":
  "设置 messageIndexSafe=true，崩溃后的启动会因此变慢。投递不受影响，仍可用 offsetMsgId 查找消息。"
"Look the message up by its offsetMsgId. Delivery is not affected.":
  "用 offsetMsgId 查找该消息。投递不受影响。"
"Clone the offsets of each topic separately.":
  "按 Topic 分别克隆位点。"
"Stop the consumers before you reset their offsets. When they start, they ask for the offsets, which the slaves copy.":
  "重置位点之前先停止消费者。它们启动时会查询位点，而 Slave 会复制这些位点。"

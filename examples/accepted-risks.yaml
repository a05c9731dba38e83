# The decisions for the move of configs/samples/systemd-4.9 to controller mode. Your own reasons will differ.
- { finding: upgrade/lone-master-acknowledges, reason: producers keep their messages for a day and can resend them }
- { finding: upgrade/flush, reason: the throughput with SYNC_FLUSH suffices }

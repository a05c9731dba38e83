# Replaces the controller inside pay3-namesrv with a standalone one on another host. Pass the new controller's file with --add.
# It has the Raft id of the old controller, and the new list of peers.
title: Replace the third controller
steps:
  - for: [pay1-namesrv, pay2-namesrv]
    steps: [stop, { set: { controllerDLegerPeers: '{peers}' } }, start]
  - for: pay3-namesrv
    steps: [stop, { unset: [enableControllerInNamesrv] }, start]
  - start: joining controllers
  - for: each slave
    steps: &broker [stop, { set: { controllerAddr: '{controllers}' } }, start]
  - for: each master
    steps: *broker

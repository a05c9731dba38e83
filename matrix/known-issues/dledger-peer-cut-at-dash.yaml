title: A DLedger broker exits at start with an ArrayIndexOutOfBoundsException when a host in dLegerPeers contains a dash.
harm: stopped
always: true
role: broker
hits:
  modes: [dledger]
  settings:
    dLegerPeers: set
  beside: dashed-peer
affected: '>=4.5.0 <=4.7.1'
seen: []
fixed: 4.8.0
source:
  - io.openmessaging.storage.dledger.MemberState (DLedger 0.1 splits an entry at every dash; 0.2.2, which 4.8.0 uses, at the first)
avoid:
  text: Use IP addresses or host names without dashes.
cause: A member's address is cut off at its first dash, so the port is lost.
references: [https://github.com/apache/rocketmq/issues/1443]
note: Found in the source; not observed on a release.

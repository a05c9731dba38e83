Feature: Sites
  A site is lost, or the link to it fails. Clients in every site keep sending. The side with a majority of the controllers
  goes on, no acknowledged message is lost, and the cluster recovers by itself.

  Background:
    Given brokers with the settings
      | allAckInSyncStateSet | true |
      | slaveTimeout         | 500  |

  @CTL-DEP-04
  Rule: Of two sites, only the one with a majority of the controllers survives the loss of the other

    @id:two-sites-link-cut
    Scenario: the site with two controllers takes over when the link between two sites is cut
      Given the topology "sites/two"
      And the master is in site "west"
      And producers and consumers work
      And every replica has the topic of the producers
      When the link between the sites "east" and "west" is cut
      Then clients in site "east" can write
      And clients in site "west" cannot write
      When the network is restored
      Then clients in site "west" can write
      And the controllers form one group with one leader
      And every replica is in the SyncStateSet
      And no acknowledged message is lost

    @id:two-sites-majority-lost
    Scenario: writes stop until the site with two controllers and the master comes back
      Given the topology "sites/two"
      And the master is in site "east"
      And producers and consumers work
      And every replica has the topic of the producers
      When site "east" is lost
      Then clients in site "west" cannot write
      When site "east" comes back
      Then the group is online
      And clients in site "west" can write
      And no acknowledged message is lost

  @CTL-DEP-04
  Rule: With a controller in a third site, either of two sites survives the loss of the other

    @id:witness-site-master-lost
    Scenario: the second site takes over when the master's site is lost and a third site has a controller
      Given the topology "sites/two-and-witness"
      And the master is in site "east"
      And producers and consumers work
      And every replica has the topic of the producers
      When site "east" is lost
      Then another replica accepts writes within 60 s
      And clients in site "west" can write
      When site "east" comes back
      Then the group is online
      And no acknowledged message is lost

    @id:witness-site-slow-link
    Scenario: both sites write while the link between them is slow
      Given the topology "sites/two-and-witness", with traffic
      When the link between the sites "east" and "west" is slowed by 50 ms
      Then clients in site "east" can write
      And clients in site "west" can write
      When the network is restored
      Then every replica is in the SyncStateSet
      And no acknowledged message is lost

  @CTL-DEP-04
  Rule: A cluster in three sites survives the loss of any one of them

    @id:three-sites-master-isolated
    Scenario: two sites go on when the site of the master and the leading controller is isolated
      Given the topology "sites/three"
      And the master is in site "east"
      And the leading controller is in site "east"
      And producers and consumers work
      And every replica has the topic of the producers
      When site "east" is disconnected
      Then clients in site "west" can write
      And clients in site "north" can write
      And clients in site "east" cannot write
      When site "east" comes back
      Then the group is online
      And clients in site "east" can write
      And no acknowledged message is lost

    @id:three-sites-host-killed
    Scenario: two sites go on when every server on the master's host is killed
      Given the topology "sites/three"
      And the master is in site "east"
      And producers and consumers work
      And every replica has the topic of the producers
      When host "east-1" is killed
      Then clients in site "west" can write
      When host "east-1" comes back
      Then the group is online
      And no acknowledged message is lost

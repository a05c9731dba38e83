@from-apache
Feature: Replicas on different releases

  @CTL-REG-46
  Rule: An upgraded slave copies topics from a master that is not upgraded yet

    @id:topics-on-upgraded-slave
    Scenario: an upgraded slave copies new topics from a master that is not upgraded
      Given servers that initially run "apache:5.3.3"
      And a group under one controller, with traffic
      When a slave is upgraded
      And topics are created and get a message each
      Then every slave has these topics

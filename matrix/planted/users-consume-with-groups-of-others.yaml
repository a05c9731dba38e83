harm: A user who may read a topic can do so with the consumer group of somebody else, who then misses those messages.
changes:
  - file: reference-impl/access/users/authorization.ts
    from: |-
      if (refusal !== null) return refusal;
    to: |-
      return refusal;
noticedBy:
  - acl-user-survives
says: another user's consumer group
proves: [CTL-ACC-02]

harm: A slave truncates its log for another group's master that has taken its master's address, is elected, and lacks acknowledged messages.
changes:
  - file: reference-impl/ha/slave-dialer.ts
    from: await this.#options.identifyMaster(address);
    to: await Promise.resolve(address);
noticedBy:
  - stranger-at-master-address

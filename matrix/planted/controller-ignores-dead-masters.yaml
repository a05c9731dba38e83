harm: A group has no master for as long as its master is down.
changes:
  - file: reference-impl/controller/elections.ts
    from: |-
      if (this.#electing.has(brokerName)) return;
    to: |-
      if (!this.#electing.has(brokerName)) return;
noticedBy:
  - master-replaced/killed

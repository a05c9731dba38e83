harm: "A topic that an operator deleted is there again after a switch: producers can send to it and nobody reads that."
changes:
  - file: reference-impl/broker/topics/topic-table.ts
    from: if (entry === null) this.#topics.delete(name);
    to: if (entry === null) return;
  - file: reference-impl/broker/topics/deletion.ts
    from: |-
      if (isSlave(broker)) store.deleteTopic(topic);
    to: |-
      if (topic !== changesTopic) store.deleteTopic(topic);
noticedBy:
  - master-replaced/killed

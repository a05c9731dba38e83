harm: "A topic that an operator deleted is there again after a switch: producers can send to it and nobody reads that."
changes:
  - file: reference-impl/broker/topics/topic-table.ts
    from: |-
      this.#recent.add(from, [...topics.map(({ topicName }) => topicName), ...deleted]);
    to: |-
      this.#recent.add(
            from,
            topics.map(({ topicName }) => topicName),
          );
noticedBy:
  - master-replaced/killed

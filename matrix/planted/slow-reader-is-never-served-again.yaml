harm: "A consumer whose line was slow for a moment gets no answers any more on its connection, although it reads again."
changes:
  - file: reference-impl/remoting/socket-connection.ts
    from: |-
      this.#out.sent();
            if (this.#paused) this.#resume();
    to: |-
      this.#out.sent();
noticedBy:
  - master-replaced/killed

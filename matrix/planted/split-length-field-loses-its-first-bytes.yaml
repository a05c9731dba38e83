harm: A server misreads a request whose first four bytes arrive in two packets, and the sends of that connection fail.
changes:
  - file: reference-impl/remoting/frame-splitter.ts
    from: |-
      this.#lengthFieldBytes += this.#take(this.#lengthField, this.#lengthFieldBytes);
    to: |-
      this.#lengthFieldBytes += this.#take(this.#lengthField, 0);
noticedBy:
  - sliced-traffic
says: small pieces

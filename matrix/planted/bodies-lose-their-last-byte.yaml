harm: Consumers get every message without the last byte of its body.
changes:
  - file: reference-impl/broker/send/message-builder.ts
    from: |-
      body: request.body ?? this.#emptyBody(),
    to: |-
      body: request.body?.subarray(0, Math.max(1, request.body.length - 1)) ?? this.#emptyBody(),
noticedBy:
  - master-replaced/killed

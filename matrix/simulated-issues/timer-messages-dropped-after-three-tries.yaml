signs:
  - failure: [{ check: [timer-delivered] }]
    log: [Message processing failed after 3 retries]
    loses: { namedBy: Message processing failed after 3 retries.* }
  # The checkpoint of a popped message is a timer message.
  - failure: [{ check: [pop-delivered] }]
    log: [Message processing failed after 3 retries.*REVIVE_LOG.*TAGS=ck]

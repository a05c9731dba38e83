// When a message that has not arrived counts as lost.

/** A message is lost, whatever the load, if one that was due later arrived this long ago. */
export const overtakenMs = 10_000;

/** How long a healthy group may take to deliver a retry, a POP redelivery or a checked transaction once it is due. */
export const redeliveryMs = 20_000;

/** Holds half messages, which are transactional messages that have not been committed yet. */
export const HALF_TOPIC = 'RMQ_SYS_TRANS_HALF_TOPIC';
/** Holds op records, which mark half messages as committed or rolled back. */
export const OP_HALF_TOPIC = 'RMQ_SYS_TRANS_OP_HALF_TOPIC';
/** The consumer group whose offsets track the transaction check's progress through the half and op topics. */
export const TRANSACTION_CHECK_GROUP = 'CID_RMQ_SYS_TRANS';
/** Holds half messages that exceeded the maximum number of transaction checks. */
export const TRANS_CHECK_MAX_TIME_TOPIC = 'TRANS_CHECK_MAX_TIME_TOPIC';

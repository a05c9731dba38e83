export { changedFilter } from './changed-filter.ts';
export { idLookup } from './id-lookup.ts';
export { keyLookup } from './key-lookup.ts';
export { longPoll } from './long-poll.ts';
export { routeQueues } from './route-queues.ts';
export { slaveEnds } from './slave-ends.ts';
export { slowReader } from './slow-reader.ts';
export { timeLookup } from './time-lookup.ts';

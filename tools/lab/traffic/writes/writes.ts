// Every kind of request that makes a broker append to its commit log.
import { batch } from './batch.ts';
import { commit } from './commit.ts';
import { delayed } from './delayed.ts';
import { ordered } from './ordered.ts';
import { ordinary } from './ordinary.ts';
import { popAcknowledgement } from './pop-acknowledgement.ts';
import { pop } from './pop.ts';
import { quiet } from './quiet.ts';
import { recall } from './recall.ts';
import { sendBack } from './send-back.ts';
import { tagged } from './tagged.ts';
import { timer } from './timer.ts';
import { transactional } from './transactional.ts';
import { undecided } from './undecided.ts';

/** The workload's random choices follow this order, so add a kind at the end. */
export const sendKinds = {
  ordinary,
  batch,
  ordered,
  quiet,
  delayed,
  timer,
  transactional,
  pop,
  tagged,
  'undecided transactional': undecided,
};

export const followUpKinds = { commit, 'send-back': sendBack, recall, 'POP acknowledgement': popAcknowledgement };

export type SendKindName = keyof typeof sendKinds;

/** The kinds that a step can send to a named broker. */
export const directSendKinds = (Object.keys(sendKinds) as SendKindName[]).filter((name) => sendKinds[name].direct);

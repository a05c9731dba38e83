// Derives every kind of violation from each setting in `matrix/violations/settings.yaml`.
import { z } from 'zod';
import { textSchema } from '../../../base/input/settings-file.ts';
import type { WrongSetting } from './wrong-setting.ts';
import { directSendKinds, sendKinds } from '../../../lab/traffic/writes/writes.ts';
import { isHeldBackMessage } from '../../../lab/judge/history/rows.ts';

export const guideSettingSchema = z.strictObject({
  statement: textSchema,
  statements: z.record(textSchema, textSchema).default({}),
  type: z.enum(['switch', 'count', 'period', 'text']),
  ignored: textSchema,
  anotherDefault: textSchema.optional(),
  neighbour: textSchema,
  read: z.enum(['at start', 'by sends']).optional(),
});

type GuideSetting = z.output<typeof guideSettingSchema>;

export interface GeneratedViolation {
  readonly name: string;
  readonly statement: string;
  readonly harm: string;
  readonly wrongSetting: WrongSetting;
  readonly unobservable?: string;
}

interface Kind {
  readonly name: string;
  /** What goes wrong, as the rest of a sentence that begins with the setting's key. */
  readonly harm: string;
  readonly expression: string;
  readonly unobservable?: string;
}

const reasons = {
  noDefault: 'The guide names no default for this setting, so any default conforms.',
  readAtStart: 'The server reads this setting only when it starts, before it meets its group, so nothing changes.',
  notReadBySends: 'No send reads this setting, so nothing changes for a batch.',
  oneMillisecond: 'One millisecond is less than the scheduling error of a timer.',
};

/** The kinds of send that a broker stores under a topic of its own, by another path than a plain message. */
const heldBackKinds = directSendKinds.filter(
  (name) => name === sendKinds[name].judgedAs && isHeldBackMessage({ key: '', kind: name }),
);

export function violationsOfSetting(key: string, setting: GuideSetting): GeneratedViolation[] {
  const kinds = [...wrongValues(key, setting), ...wrongNumbers(setting), ...lapses(setting)];
  return kinds.map(({ name, harm, expression, unobservable }) => ({
    name: `${key}/${name}`,
    statement: setting.statements[name] ?? setting.statement,
    harm: `${key} ${harm}.`,
    wrongSetting: { key, expression },
    unobservable,
  }));
}

function wrongValues(key: string, { ignored, anotherDefault, neighbour }: GuideSetting): Kind[] {
  return [
    { name: 'ignored', harm: 'is ignored', expression: ignored },
    {
      name: 'another-default',
      harm: 'has another default',
      expression: `'${key}' in planted.given ? value : ${anotherDefault ?? 'value'}`,
      unobservable: anotherDefault === undefined ? reasons.noDefault : undefined,
    },
    { name: 'neighbour', harm: `takes the value of ${neighbour}`, expression: `config.${neighbour}` },
  ];
}

function wrongNumbers({ type }: GuideSetting): Kind[] {
  if (type !== 'count' && type !== 'period') return [];
  const unobservable = type === 'period' ? reasons.oneMillisecond : undefined;
  return [
    { name: 'halved', harm: 'is halved', expression: 'Math.floor(value / 2)' },
    { name: 'doubled', harm: 'is doubled', expression: 'value * 2' },
    { name: 'one-less', harm: 'is one too low', expression: 'value - 1', unobservable },
    { name: 'one-more', harm: 'is one too high', expression: 'value + 1', unobservable },
  ];
}

/** Returns the kinds of violation in which the setting is ignored only in some circumstances. */
function lapses({ ignored, read }: GuideSetting): Kind[] {
  const ignoredIf = (fact: string) => `planted.${fact} ? ${ignored} : value`;
  const afterStart = read === 'at start' ? reasons.readAtStart : undefined;
  return [
    {
      name: 'two-replicas-only',
      harm: 'holds only for two replicas',
      expression: ignoredIf('hasThreeReplicas'),
      unobservable: afterStart,
    },
    {
      name: 'single-messages-only',
      harm: 'holds only for single messages',
      expression: ignoredIf('isBatch'),
      unobservable: read === 'by sends' ? undefined : reasons.notReadBySends,
    },
    ...(read === 'by sends' ? heldBackKinds : []).map((kind) => ({
      name: `not-for-${kind}`,
      harm: `does not hold for ${kind} messages`,
      expression: ignoredIf(`sent === '${kind}'`),
    })),
    {
      name: 'forgotten-after-reconnection',
      harm: 'is forgotten after a reconnection',
      expression: ignoredIf('hasReconnected'),
      unobservable: afterStart,
    },
    { name: 'forgotten-after-restart', harm: 'is forgotten after a restart', expression: ignoredIf('hasRestarted') },
    {
      name: 'forgotten-after-failover',
      harm: 'is forgotten after a failover',
      expression: ignoredIf('hasFailedOver'),
      unobservable: afterStart,
    },
  ];
}

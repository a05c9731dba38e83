import { defineParameterType } from '@cucumber/cucumber';
import { brokerIdRequests, shrinkRequestSenders } from '../../tools/lab/actions/protocol/controller-requests.ts';
import { awaitableEvents } from '../../tools/lab/actions/awaited-events.ts';
import { operatorCommands } from '../../tools/lab/actions/operator-commands.ts';
import { partitionShapes } from '../../tools/lab/actions/faults/partition.ts';

import { pendingGivenSteps, pendingThenSteps } from '../../tools/lab/actions/clients/pending-messages.ts';
import { registrationStages } from '../../tools/lab/actions/faults/registration.ts';
import { recoveryVariants } from '../../tools/lab/actions/faults/recovery.ts';
import { eventsDuringHold, failpointSituations } from '../../tools/lab/actions/faults/hold-points.ts';
import { damageText, storeDamageCombinations, storeParts } from '../../tools/lab/actions/faults/store-damage.ts';
import { failpoints } from '../../tools/lab/faults/failpoint.ts';
import { groupEventSequences } from '../../tools/lab/actions/group-history.ts';
import { periodicControllerRequests } from '../../tools/lab/assertions/controllers/recorded-requests.ts';
import { serverStates } from '../../tools/lab/assertions/states.ts';
import { failpointFaultNames } from '../../tools/lab/faults/failpoint-faults.ts';
import { type FaultName, faultNames, faults, specialFaultNames } from '../../tools/lab/faults/faults.ts';
import { hostOrSiteExamples, hostOrSitePattern } from '../../tools/lab/trial/areas.ts';
import { pluralVerb } from '../../tools/lab/trial/plural.ts';
import {
  countableServerKinds,
  listedServerPhrases,
  serversByPosition,
  serverPhraseTexts,
} from '../../tools/lab/trial/who.ts';
import { upgradeActionPhrases } from '../../tools/lab/upgrade/scenarios/plan-phrases.ts';
import type { SiteShape } from '../../tools/lab/upgrade/scenarios/cluster-site.ts';
import { stockClientNames } from '../../tools/lab/stock-clients/stock-client.ts';
import { groupTopologies } from './groups.ts';
import { directSendKinds } from '../../tools/lab/traffic/writes/writes.ts';
import { replacementEpochFiles } from '../../tools/lab/actions/faults/replaced-epoch-file.ts';

/** Example values of each Cucumber parameter type, for the printed list of steps. */
export const parameterExamples = new Map<string, readonly string[]>();

/** Defines a Cucumber parameter type that matches the keys of `words`, and yields their values. */
function defineWords(name: string, words: Readonly<Record<string, unknown>>, shown = Object.keys(words)): void {
  parameterExamples.set(name, shown);
  // Match longer phrases first, because a shorter one may be a prefix of a longer one.
  const texts = Object.keys(words).sort((a, b) => b.length - a.length);
  const regexp = new RegExp(texts.map((text) => text.replaceAll(/[.()]/g, String.raw`\$&`)).join('|'));
  defineParameterType({
    name,
    regexp,
    transformer: (text = '') => words[text],
  });
}

const asWritten = (texts: readonly string[]) => Object.fromEntries(texts.map((text) => [text, text]));

/** Adds the plural of each phrase: `are killed` for `is killed`. */
function withPlurals<T>(words: Readonly<Record<string, T>>): Record<string, T> {
  return { ...words, ...Object.fromEntries(Object.entries(words).map(([text, value]) => [pluralVerb(text), value])) };
}

const counted = countableServerKinds.map((kind) => String.raw`\d+ ${kind}s?`);
defineParameterType({
  name: 'who',
  regexp: new RegExp(
    [...serverPhraseTexts, ...counted, hostOrSitePattern].sort((a, b) => b.length - a.length).join('|'),
  ),
  transformer: (text: string) => text,
});
parameterExamples.set('who', listedServerPhrases);
defineParameterType({ name: 'area', regexp: new RegExp(hostOrSitePattern), transformer: (text: string) => text });
parameterExamples.set('area', hostOrSiteExamples);
defineParameterType({
  name: 'brokerIds',
  regexp: /\{\d+(?:, \d+)*\}/,
  transformer: (text: string) => text.match(/\d+/g)!.map(Number),
});
parameterExamples.set('brokerIds', ['{1, 2}']);
defineWords('place', serversByPosition);

const wordsOf = (names: readonly FaultName[]) => Object.fromEntries(names.map((name) => [faults[name].what, name]));
const faultWords = wordsOf([...faultNames, ...specialFaultNames]);
const failpointWords = wordsOf(failpointFaultNames);
const oneFailpoint = Object.keys(failpointWords).slice(0, 4);
defineWords('fault', withPlurals({ ...faultWords, ...failpointWords }), [...Object.keys(faultWords), oneFailpoint[0]!]);
defineWords('failpoint', withPlurals(failpointWords), oneFailpoint);
const stateTexts = Object.values(serverStates).flatMap((rows) => Object.keys(rows));
const stateWords = asWritten(stateTexts);
defineWords('state', withPlurals(stateWords), stateTexts);
defineWords('way', recoveryVariants);
defineWords('storePart', asWritten(storeParts));
const inAnyOrder = storeDamageCombinations.flatMap((damages) => [damages, damages.toReversed()]);
defineWords('damage', Object.fromEntries(inAnyOrder.map((damages) => [damageText(damages), damages])), [
  'its log missing',
  'its queues older and its checkpoint older',
]);
defineWords(
  'situation',
  Object.fromEntries(Object.entries(failpointSituations).map(([name, { text }]) => [text, name])),
);
defineWords('point', Object.fromEntries(failpoints.map((point) => [point.text, point])), [failpoints[0]!.text]);
defineWords('crossing', Object.fromEntries(Object.entries(eventsDuringHold).map(([name, text]) => [text, name])));
defineWords('moment', asWritten(registrationStages));
defineWords('event', asWritten(awaitableEvents));
defineWords('shape', asWritten(Object.keys(partitionShapes)));

defineWords('history', asWritten(Object.keys(groupEventSequences)));
defineWords('question', periodicControllerRequests);

defineWords('group', groupTopologies);
defineWords('traffic', { ', with traffic': true, '': false });

defineWords('nameservers', {
  'an old NameServer': 'nameservers/old',
  'an old NameServer and a standalone controller': 'nameservers/old-and-controller',
  'a new NameServer with an embedded controller': 'nameservers/new-with-controller',
  'a new NameServer without a controller': 'nameservers/new-without-controller',
  'a new NameServer and a standalone controller': 'nameservers/new-and-controller',
  'an old and a new NameServer and a standalone controller': 'nameservers/old-and-new-and-controller',
  'a new NameServer with an embedded controller and one without': 'nameservers/new-with-and-without-controller',
  'a new NameServer and three standalone controllers': 'nameservers/three-controllers',
  'three new NameServers with embedded controllers': 'nameservers/three-with-controllers',
  'three new NameServers with embedded controllers and one without':
    'nameservers/three-with-controllers-and-one-without',
});

defineWords('brokers', {
  old: 'brokers/old',
  'controller-mode': 'brokers/controller-mode',
  'classic master/slave': 'brokers/fixed-role',
});

defineWords('peer', { NameServer: 'namesrv', controller: 'controller' });

/** The two implementations in a mixed cluster: `--target` and `--guest`. */
defineWords('party', {
  'implementation under test': 'target',
  'second implementation': 'guest',
  'later release': 'target',
  'earlier release': 'guest',
});
defineWords('mixedBrokers', {
  'two earlier brokers': 'brokers/guests',
  'an earlier master and a later slave': 'brokers/target-follows',
  'two later brokers': 'brokers/controller-mode',
});
defineWords('mixedControllers', {
  'an earlier controller': 'nameservers/guest-and-controller',
  'two earlier controllers and a later one': 'nameservers/two-guests-of-three',
  'two later controllers and an earlier one': 'nameservers/one-guest-of-three',
  'a later controller': 'nameservers/new-and-controller',
});

defineWords('role', { NameServer: 'namesrv', controller: 'controller', broker: 'broker' });

defineWords('sender', asWritten(Object.keys(shrinkRequestSenders)));
defineWords('idRequest', asWritten(brokerIdRequests));
defineWords('step', { 'stays the same': 0, 'is higher by one': 1 });
defineWords('age', asWritten(['old', 'present']));
defineWords('epochFile', replacementEpochFiles);
defineWords('order', operatorCommands);
defineWords('stockClient', asWritten(stockClientNames));
defineWords('recovery', {
  'goes on and loses no message': 'goes on',
  'finds the new master and loses no message': 'switches',
});
defineWords('messageKind', asWritten(directSendKinds));
defineWords('sendEnd', {
  'is acknowledged': 'SEND_OK',
  'is refused': 'refused',
  'times out': 'unknown',
  'ends with FLUSH_DISK_TIMEOUT': 'FLUSH_DISK_TIMEOUT',
  'ends with FLUSH_SLAVE_TIMEOUT': 'FLUSH_SLAVE_TIMEOUT',
  'ends with SLAVE_NOT_AVAILABLE': 'SLAVE_NOT_AVAILABLE',
});
defineWords('pending', asWritten(pendingGivenSteps));
defineWords('pendingEnd', asWritten(pendingThenSteps));

defineWords('releases', { 'up to 5.1.0': '<=5.1.0', 'from 5.1.1 on': '>=5.1.1' });

parameterExamples.set('int', ['1500']);
parameterExamples.set('setting', ['enableElectUncleanMaster=true']);
parameterExamples.set('outcome', ['are acknowledged', 'end with FLUSH_SLAVE_TIMEOUT']);
parameterExamples.set('period', ['', ' for 1500 ms']);
parameterExamples.set('release', ['', ' on Apache 5.1.0']);
parameterExamples.set('site', ['1 NameServer, 1 controller, 2 groups of 2 replicas']);

/** One `key=value` line of a configuration file. */
export type SettingParameter = Readonly<Record<string, string>>;
defineParameterType({
  name: 'setting',
  regexp: /\+?[A-Za-z][\w.-]*=\S*/,
  transformer: (text: string): SettingParameter => ({
    [text.slice(0, text.indexOf('='))]: text.slice(text.indexOf('=') + 1),
  }),
});

defineParameterType({
  name: 'outcome',
  regexp: /are acknowledged|are refused|end with \w+/,
  transformer: (text: string) => (text === 'are acknowledged' ? 'SEND_OK' : text.replace(/^(are|end with) /, '')),
});

defineParameterType({
  name: 'period',
  regexp: / for \d+ ms|/,
  transformer: (text?: string) => (text ? Number(/\d+/.exec(text)![0]) : null),
});

parameterExamples.set('without', ['', ' without timer, pop']);
defineParameterType({
  name: 'without',
  regexp: / without [a-z, -]+|/,
  transformer: (text?: string) => (text ? text.slice(' without '.length) : null),
});

/** Parameters of upgrade steps: the starting release, and whether plan steps that lose data are run. */
defineParameterType({
  name: 'release',
  regexp: / on Apache \S+(?=,)|/,
  transformer: (text?: string) => (text ? text.replace(' on Apache ', 'apache:') : null),
});
defineWords('upgradeAction', asWritten(Object.keys(upgradeActionPhrases)));
defineWords('harm', { ' with its harmful steps': true, '': false });

/** The shape of a cluster, such as `2 NameServers, 1 controller, 2 groups of 2 replicas`. */
defineParameterType({
  name: 'site',
  regexp: /(\d+) NameServers?, (?:(\d+) controllers?, )?(\d+) groups? of (\d+) replicas?/,
  transformer: (
    namesrvs: string,
    controllers: string | undefined,
    groupTopologies: string,
    replicas: string,
  ): SiteShape => {
    const [first, second, third, fourth] = [namesrvs, controllers ?? '0', groupTopologies, replicas].map(Number);
    return { namesrvs: first!, controllers: second!, groups: third!, replicas: fourth! };
  },
});

// The checks of the controllers and their records.
import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { t, translated } from '../../../../base/text/language.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { changedStoreRemedy } from '../../../../model/cluster/changed-store.ts';
import { type CheckRowBuilders, withOutputTest, replicationRemedy } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { addressOf, listedAddressesAwkRules } from './check-subject.ts';
import { awkString } from './output-test.ts';

const electionRemedy = () => t`Check controllerAddr, and that the controllers have a leader. Read broker.log.`;
const hasLeader = '$1 == "#ControllerLeaderAddress" && $2 ~ /:/';

export const controllerChecks = {
  elected: (subject) =>
    brokersByGroup(subject).map(([group, brokers]) => {
      const addresses = brokers.map(addressOf);
      const row = {
        expected: t`MasterAddr is ${addresses.join(t` or `)}.`,
        commands: [subject.syncStateSet(group)],
        remedy: t`Start no other broker of the group. ${electionRemedy()} If its address is listed under two broker ids, it has run on two stores. ${translated(changedStoreRemedy)}`,
      };
      const rules = '$1 == "#MasterAddr" { master = $2 }';
      if (brokers.every((broker) => subject.isListedByAddress(broker)))
        return withOutputTest(row, {
          rules,
          passes: addresses.map((address) => `master == ${awkString(address)}`).join(' || '),
          shows: 'master',
        });
      // If no other replica runs, it is enough to check that the master is alive: it must then be one of these brokers.
      const isAlone = subject.running(group).every((replica) => brokers.includes(replica));
      const alive = '/alive=true/ && master ~ /:/ && index($0, master) { alive++ }';
      if (isAlone) return withOutputTest(row, { rules: `${rules} ${alive}`, passes: 'alive', shows: 'master' });
      const sources = [...brokers.map((broker) => subject.settings(broker)), ...row.commands];
      const test = {
        sources,
        rules: `${listedAddressesAwkRules} ${rules}`,
        passes: 'master in listed',
        shows: 'master',
      };
      return Object.assign(row, { test });
    }),
  'master elected': (subject) =>
    subject.groups.map((group) => {
      const row = {
        expected: t`The controllers report a master of ${group}.`,
        commands: [subject.syncStateSet(group)],
        remedy: electionRemedy(),
      };
      return withOutputTest(row, {
        rules: '$1 == "#MasterAddr" { master = $2 }',
        passes: 'master ~ /:/',
        shows: 'master',
      });
    }),
  'in the SyncStateSet': (subject) =>
    brokersByGroup(subject).map(([group, brokers]) => {
      const addresses = brokers.map(addressOf);
      const row = {
        expected: t`${addresses.join(', ')} is listed as InSyncReplica (not NotInSyncReplica), with alive=true.`,
        commands: [subject.syncStateSet(group)],
        remedy: replicationRemedy(),
      };
      const inSync = '/^InSyncReplica/ && /alive=true/';
      if (!brokers.every((broker) => subject.isListedByAddress(broker))) {
        const electable = subject
          .running(group)
          .filter((replica) => !isSettingTrue(subject.stateOf(replica).settings.asyncLearner));
        return withOutputTest(row, { rules: `${inSync} { n++ }`, passes: `n >= ${electable.length}` });
      }
      // mqadmin prints the address in single quotes, which are written as \047 in awk.
      const isWanted = addresses
        .map((address) => String.raw`index($0, "\047" ${awkString(address)} "\047")`)
        .join(' || ');
      return withOutputTest(row, { rules: `${inSync} && (${isWanted}) { n++ }`, passes: `n >= ${addresses.length}` });
    }),
  led: (subject) => {
    const row = {
      expected: t`Each running controller reports the same leader.`,
      commands: subject.controllers.map((address) => subject.metadata(address)),
      remedy: t`A majority of the controllers must be running and able to reach each other. ${subject.readLog}`,
    };
    const rules = `${hasLeader} { if (n++ && $2 != leader) differ++; leader = $2 }`;
    const stopped = (subject.first.labels.controllers ?? '')
      .split(';')
      .filter((address) => address !== '' && !subject.controllers.includes(address));
    const isRunning = stopped.map((address) => ` && leader != ${awkString(address)}`).join('');
    return [
      withOutputTest(row, { rules, passes: `n == ${row.commands.length} && !differ${isRunning}`, shows: 'leader' }),
    ];
  },
  'led by it': (subject) => {
    const addresses = subject.members.map((member) => member.labels.controllerAddress ?? addressOf(member));
    const row = {
      expected: t`The leader of the controllers is ${addresses.join(t` or `)}.`,
      commands: [subject.metadata(subject.controllers[0]!)],
    };
    const passes = addresses.map((address) => `leader == ${awkString(address)}`).join(' || ');
    return [withOutputTest(row, { rules: `${hasLeader} { leader = $2 }`, passes, shows: 'leader' })];
  },
  // The response for an unknown group is empty, so a second query is needed to show that the controller responds at
  // all.
  'group unknown': (subject) =>
    subject.groups.map((group) => ({
      expected: t`The controllers know no replica of ${group}.`,
      commands: [subject.syncStateSet(group)],
      test: {
        sources: [subject.metadata(subject.controllers[0]!), subject.syncStateSet(group)],
        rules: `${hasLeader} { led++ } /InSyncReplica|SubCommandException/ { wrong++ }`,
        passes: 'led && !wrong',
        readsErrors: true,
      },
    })),
} satisfies CheckRowBuilders;

function brokersByGroup({ members, groups }: CheckSubject): [group: string, brokers: readonly SiteMember[]][] {
  return groups.map((group) => {
    const brokers = members.filter((member) => member.group === group);
    return [group, brokers.length > 0 ? brokers : members];
  });
}

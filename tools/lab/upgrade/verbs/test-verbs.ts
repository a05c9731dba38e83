import { faults, clearAllFaults } from '../../faults/faults.ts';
import { type FaultyServer, createFaultyProcess } from '../../faults/faulty-server.ts';
import type { Profile } from '../../settings/profile.ts';
import type { SiteMember } from '../site.ts';
import type { VerbDefinitions } from './verb.ts';

export const planTestingVerbs: VerbDefinitions<'hit' | 'mend' | 'load'> = {
  hit: {
    about: 'Injects a fault into the copy.',
    example: '{ hit: killed, on: master }',
    effects: { fault: 'injects' },
    argumentEffects: (fault) => ({ kills: fault === 'killed' }),
    async run(member, { of, deadlines }) {
      await faults[of].inject(faultyMember(member, deadlines));
      return `${member.name} ${faults[of].what}`;
    },
    instruction: () => ['Nothing to do: this step is only for the rehearsal.'],
  },
  mend: {
    about: 'Ends all faults of the servers.',
    example: 'mend: master',
    effects: { fault: 'ends' },
    async run(member, { deadlines }) {
      await clearAllFaults(faultyMember(member, deadlines));
      return `${member.name} has recovered`;
    },
    instruction: () => ['Nothing to do: this step is only for the rehearsal.'],
  },
  load: {
    about: "Stops or starts the producers: the rehearsal's own, and yours in the runbook. Undone by the opposite.",
    example: 'load: off',
    effects: { switchesProducers: true },
    argumentEffects: (of) => ({ hasProducers: of === 'on' }),
    instruction: (of) => [of === 'off' ? 'Stop your producers.' : 'Start your producers.'],

    undo: ({ of }) => ({ verb: 'load', of: of === 'on' ? 'off' : 'on' }),
  },
};

/**
 * Wraps a site member so that faults can be injected into it. Its connections do not go through the lab's proxies, so
 * link faults are unavailable.
 */
function faultyMember({ name, prepared }: SiteMember, deadlines: Profile['deadlines']): FaultyServer {
  const { process, internals } = prepared;
  return { name, internals, links: [], process: createFaultyProcess(process, deadlines) };
}

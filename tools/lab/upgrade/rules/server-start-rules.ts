// The rules for the start of a NameServer or a controller.
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { raftIdOf, type SiteMember } from '../site.ts';
import type { OrderRule } from './order-rule.ts';

const raftGroupDefaults = { controllerDLegerGroup: '', controllerType: 'DLedger' };

export const serverStartRules: readonly OrderRule[] = [
  {
    id: 'controller-needs-release',
    about: 'A controller starts on 4.x, or a 4.x NameServer starts with enableControllerInNamesrv.',
    check(member, { state }) {
      const { settings, target } = state.of(member);
      if (member.role === 'controller' && target.release === 'old')
        return {
          harm: t`${member.name} cannot start on 4.x, which has no controllers.`,
          remedy: t`Leave it on the new release, or retire it.`,
        };
      if (member.role !== 'namesrv' || target.release !== 'old' || !isSettingTrue(settings.enableControllerInNamesrv))
        return null;
      return {
        harm: t`${member.name} starts on 4.x, which ignores enableControllerInNamesrv, so it runs no controller.`,
        remedy: t`Add "upgrade" before this step.`,
      };
    },
  },
  {
    id: 'duplicate-controller',
    about: 'A controller starts with an address or a Raft id that belongs to another.',
    consequences: ['controller-majority', 'controller-records'],
    check(member, { state }) {
      if (state.runs(member) || !state.isController(member)) return null;
      const id = raftIdOf(member);
      const isSame = (other: SiteMember) =>
        other !== member &&
        (other.controllerAddress === member.controllerAddress || (id !== '' && raftIdOf(other) === id));
      const running = state.runningControllers.find(isSame);
      if (running !== undefined)
        return {
          harm: t`${member.name} starts while ${running.name} still runs as the same controller.`,
          remedy: retirement(running),
        };
      const successor = state.site.finalControllers.find((other) => isSame(other) && other.joins);
      const peers = String(state.of(member).settings.controllerDLegerPeers);
      const isListed = peers === '{peers}' || peers.includes(`${id}-${successor?.labels.controllerAddress}`);
      if (successor === undefined || !isListed) return null;
      return {
        harm: t`${member.name} starts as the controller ${id}, although its peer list gives that id to ${successor.name}.`,
        remedy: retirement(member),
      };
    },
  },
  {
    id: 'other-raft-group',
    about: 'A controller starts with another Raft group or type than the running controllers.',
    check(member, { state }) {
      if (state.runs(member) || !state.isController(member)) return null;
      const { settings } = state.of(member);
      for (const [key, byDefault] of Object.entries(raftGroupDefaults)) {
        const valueIn = (given: Settings) => String(given[key] ?? byDefault).trim();
        if (valueIn(settings) === valueIn(state.initialOf(member).settings)) continue;
        const other = state.runningControllers.find(
          (running) => valueIn(state.of(running).process!.settings) !== valueIn(settings),
        );
        if (other === undefined) continue;
        return {
          harm: t`${member.name} starts with another ${key} than ${other.name}, so it cannot rejoin the other controllers.`,
          remedy: t`Keep ${key}. It cannot be changed one controller at a time.`,
        };
      }
      return null;
    },
  },
];

function retirement({ role, name }: SiteMember): string {
  return role === 'namesrv'
    ? t`Unset enableControllerInNamesrv on ${name} and restart it, before the other controller starts.`
    : t`Stop ${name} for good before the other controller starts.`;
}

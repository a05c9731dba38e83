import { ConditionFailure } from '../../base/errors.ts';

/**
 * Runs a phase of the audit. A failure names the phase, so that it is not attributed to the scenario's last step.
 * @param phase a clause that describes the phase, such as `all servers restart`
 */
export async function inAuditPhase<T>(phase: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure) || thrown.details.phase !== undefined) throw thrown;
    throw new ConditionFailure(`${thrown.message}\nThis happened after the last step, when ${phase}.`, {
      ...thrown.details,
      phase,
    });
  }
}

import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { findJdk } from '../../../lab/host/simulated/jdk.ts';
import { installApache } from '../../../lab/targets/apache-installation.ts';
import { everyRole, javaRunserverScript, writeDistribution } from '../../../lab/targets/dist.fixture.ts';

export interface Defect {
  readonly jar: string;
  readonly type: string;
  readonly method: string;
  /** The check that must report it. */
  readonly check: string;
}

export const noFailover: Defect = {
  jar: 'controller',
  type: 'controller/ControllerManager',
  method: 'onBrokerInactive',
  check: 'failover',
};
export const noDelayedMessages: Defect = {
  jar: 'broker',
  type: 'broker/schedule/ScheduleMessageService$DeliverDelayedMessageTimerTask',
  method: 'run',
  check: 'timer-delivered',
};

/**
 * Writes a distribution of 5.5.1 in which one method does nothing, and returns its target.
 * @param version in the names of its jars
 */
export async function defectiveBuild(
  folder: string,
  { jar, type, method }: Omit<Defect, 'check'>,
  version = '5.5.1',
): Promise<string> {
  const home = writeDistribution(folder, { version: '', roles: everyRole, runserver: javaRunserverScript });
  const { lib } = await installApache('5.5.1', 'new');
  const changed = `rocketmq-${jar}-5.5.1.jar`;
  const placeOf = (name: string) => path.join(home, 'lib', name.replace('-5.5.1.jar', `-${version}.jar`));
  for (const name of readdirSync(lib)) if (name !== changed) symlinkSync(path.join(lib, name), placeOf(name));
  cpSync(path.join(lib, changed), placeOf(changed), { dereference: true });
  const program = path.join(import.meta.dirname, 'fixture/EmptyMethod.java');
  await execa(path.join(findJdk(), 'bin/java'), [program, placeOf(changed), `org/apache/rocketmq/${type}`, method]);
  return `dist:${home}`;
}

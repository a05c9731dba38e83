import { ControllerRecordCheck } from '../assertions/controllers/controller-record.ts';
import type { Trial } from '../trial/trial.ts';

export async function restartControllers(trial: Trial): Promise<void> {
  const { cluster } = trial;
  const record = trial.with(ControllerRecordCheck);
  await record.remember();
  const controllers = cluster.running('controller');
  await Promise.all(controllers.map((server) => cluster.hit(server, 'killed')));
  await Promise.all(controllers.map((server) => cluster.mend(server)));
  await record.assertKept();
}

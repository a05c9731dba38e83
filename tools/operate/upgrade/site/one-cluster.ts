import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { SetupError } from '../../../base/errors.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { clusterFilesText, liveDoctorCommand, notCheckedText } from '../../doctor/output/not-checked.ts';
import { diagnose } from '../../doctor/diagnose.ts';
import type { DeployedServer } from './server.ts';

const namedMost = 3;

/**
 * Extends an error about files that do not describe their servers with an alternative that needs no guessing: reading
 * the settings from the running servers.
 */
export function withLiveAlternative(refusal: SetupError): SetupError {
  return new SetupError(
    `${refusal.message}\nOr let the running servers report their settings, and rehearse with these files and the folder that this writes:\n  ${liveDoctorCommand()}`,
    { cause: refusal },
  );
}

/**
 * Calls `read`. If it fails and the files belong to several clusters, reports that as the cause instead. Otherwise the
 * error first lists the lines that RocketMQ reads differently than their author intended, because the failure may just
 * be their consequence.
 */
export function readAsOneCluster(
  { clusters, leftOut }: Pick<DeploymentReading, 'clusters' | 'leftOut'>,
  read: () => DeployedServer[],
): DeployedServer[] {
  try {
    return read();
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    if (clusters.length < 2) {
      const unread = leftOut.filter(({ isUnresolved }) => isUnresolved).slice(0, namedMost);
      const message = [...misreadLines(clusters), ...unread.map(notCheckedText), thrown.message]
        .map(toPrintableLine)
        .join('\n');
      throw withLiveAlternative(new SetupError(message, { cause: thrown }));
    }
    const lists = clusters.map(({ files }) => `  ${clusterFilesText(files.map((file) => file.path))}`);
    throw new SetupError(
      `These files belong to ${clusters.length} clusters. Specify the files or the folder of just one.\n${lists.join('\n')}`,
      { cause: thrown },
    );
  }
}

function misreadLines(clusters: DeploymentReading['clusters']): string[] {
  return diagnose(...clusters)
    .filter(
      ({ severity, follows, about }) => severity === 'error' && follows === null && about.invalidates !== undefined,
    )
    .slice(0, namedMost)
    .map(
      ({ file, line, text, about }) =>
        `${toPrintableLine(file)}:${line}: ${text}. ${about.consequence} ${about.remedy}`,
    );
}

import { t } from '../../../base/text/language.ts';
import { manualWorkPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import { isGeneratedFromTemplate, serversSharingConf } from '../site/shared-conf.ts';
import { describeOtherServers } from './file-edits.ts';
import type { Platform } from './platform.ts';

/**
 * Adds warnings to the platform of a server whose configuration comes from a template or script, or from a file shared
 * with other servers.
 */
export function withSharedConf(
  platform: Platform,
  server: DeployedServer,
  servers: readonly DeployedServer[],
): Platform {
  if (isGeneratedFromTemplate(server)) {
    const file = server.file.path;
    const question = t`Who updates the template ${file}? The steps edit the file that it generated on each host, and the next run of the playbook undoes that. Do not run the playbook until the template and the inventory generate the new settings for every host.`;
    return {
      ...platform,
      conf: () => ({ file, within: t`the file generated from the template`, pathOnHost: null }),
      publishConf: [textPart(t`Do not change the template yet: other hosts may need other settings.`)],
      questions: [...platform.questions, { name: 'template', text: question }],
    };
  }
  const { generatedBy } = server.file.facts;
  if (generatedBy !== undefined) {
    const edit = t`The container generates this configuration at each start. Make the change in its script, template or variables, so that it reaches only ${server.name}, and deploy it without restarting other servers.`;
    return {
      ...platform,
      conf: () => ({ file: generatedBy.path, within: t`the generated configuration`, pathOnHost: null }),
      publishConf: [manualWorkPart('edit', edit)],
    };
  }
  const others = serversSharingConf(server, servers);
  if (others.length === 0) return platform;
  const shared = textPart(
    t`This configuration also applies to ${describeOtherServers(others)}, from their next start on. If you have already made this change, leave it as it is.`,
  );
  return { ...platform, sharesConf: true, publishConf: [shared, ...(platform.publishConf ?? [])] };
}

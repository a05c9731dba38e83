#!/usr/bin/env node
import { SwitchlabError } from '../base/errors.ts';
import {
  type ControllerConfig,
  controllerConfig,
  controllerFileKeys,
  controllerKeyTables,
} from '../config/controller.ts';
import { runServerRole } from './run-role.ts';

void runServerRole<ControllerConfig>({
  name: 'mqcontroller',
  fileKeys: controllerFileKeys,
  printsWithoutHome: true,
  config(release, given) {
    if (release === 'old') throw new SwitchlabError('COMMAND_LINE_INVALID', 'Release old has no controller.');
    return controllerConfig(given);
  },
  printed: (config) => Object.values(controllerKeyTables).map((table) => [table, config] as const),
  async start(context) {
    const { startController } = await import('../controller/start.ts');
    return startController(context);
  },
  bootText: ({ configFile }) =>
    [
      ...(configFile === '' ? [] : [`load config properties file OK, ${configFile}`]),
      'The Controller Server boot success. serializeType=JSON',
    ].join('\n'),
});

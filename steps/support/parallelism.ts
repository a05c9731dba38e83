import { setParallelCanAssign } from '@cucumber/cucumber';
import { settingsFromEnv } from '../../tools/lab/settings/run-settings.ts';
import { mostlyWaits } from '../../tools/lab/settings/waiting.ts';

const { computing } = settingsFromEnv();

setParallelCanAssign(
  (next, running) => mostlyWaits(next) || running.filter((pickle) => !mostlyWaits(pickle)).length < computing,
);

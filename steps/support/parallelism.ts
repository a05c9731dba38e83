import { setParallelCanAssign } from '@cucumber/cucumber';
import { mostlyWaits } from '../../tools/lab/settings/waiting.ts';
import { settings } from './settings.ts';

const { computing } = settings;

setParallelCanAssign(
  (next, running) => mostlyWaits(next) || running.filter((pickle) => !mostlyWaits(pickle)).length < computing,
);

// The built-in step library as one module, for Cucumber to import.
import { importAll } from '../../../base/paths/import-all.ts';

await importAll('steps/**/*.ts');

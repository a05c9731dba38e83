// Cucumber loads some ES modules with `require` that other packages, such as execa, load with `import`. On Node 22.12
// that works only if those modules have already been imported.
import '@cucumber/messages';
import '@cucumber/gherkin';
import '@cucumber/tag-expressions';
import 'execa';

export { DataTable } from '@cucumber/cucumber';
export * from '@cucumber/cucumber/api';

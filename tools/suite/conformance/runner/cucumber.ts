// Cucumber calls `require` on ES modules that others, such as execa, also import. On Node 22.12 that works only if they
// have already been imported.
import '@cucumber/messages';
import '@cucumber/gherkin';
import '@cucumber/tag-expressions';
import 'execa';

export { DataTable } from '@cucumber/cucumber';
export * from '@cucumber/cucumber/api';

import type { Runbook } from '../runbook/runbook.ts';

/** Writes each shared procedure of a Markdown runbook out for every row of its table, as its reader has to. */
export function withRowsFilledIn(page: string): string {
  const section = /^Finish this section .*\n\n((?:\|.*\n)+)\n([^]*?)(?=^###? |^<\/details>|(?![^]))/gm;
  const task = /^Do the next task .*\n\n((?:\|.*\n)+)\n(- [^]*?)(?=^#|^- \[ \]|^Do the next task|^<details>|(?![^]))/gm;
  const filled = (_: string, table: string, procedure: string) => {
    const [names, , ...rows] = table
      .trim()
      .split('\n')
      .map((line) => line.split('|'));
    return rows
      .map((cells) =>
        procedure.replaceAll(/\{\{\w+\}\}/g, (name) => cells[names!.indexOf(name)]!.replaceAll('\\\\', '\\')),
      )
      .join('');
  };
  return page.replaceAll(section, filled).replaceAll(task, filled);
}

/** The runbook without shared procedures. */
export const unshared = (runbook: Runbook): Runbook => ({
  ...runbook,
  steps: runbook.steps.map((step) => ({ ...step, pass: undefined })),
});

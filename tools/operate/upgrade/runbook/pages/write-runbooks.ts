import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { hostRunbooks, hostsWithSteps } from './host-runbooks.ts';
import { renderMarkdown, renderMarkdownFiles } from './runbook-markdown.ts';
import type { Runbook } from '../runbook.ts';
import { renderRunbookHtml, renderHtmlFiles } from './runbook-html.ts';

/** Writes the runbook, and a runbook for each host in the subfolder `hosts`, each as Markdown and HTML. */
export function writeRunbooks(runbook: Runbook, folder: string): void {
  for (const [name, text] of [...renderMarkdownFiles(runbook), ...renderHtmlFiles(runbook)])
    writeFileSync(path.join(folder, name), text);
  if (!runbook.conclusion.hasWindow) return;
  const hosts = hostsWithSteps(runbook);
  const hostsFolder = path.join(folder, 'hosts');
  if (hosts.length > 0) mkdirSync(hostsFolder, { recursive: true });
  for (const [host, ofHost] of hostRunbooks(runbook))
    write(ofHost, path.join(hostsFolder, host.replaceAll(/[^\w.-]+/g, '-')));
}

function write(runbook: Runbook, file: string): void {
  writeFileSync(`${file}.md`, renderMarkdown(runbook));
  writeFileSync(`${file}.html`, renderRunbookHtml(runbook));
}

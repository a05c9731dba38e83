import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { renderText } from '../output/render-text.ts';
import type { ReferenceResolver } from '../references.ts';
import { broker, dledgerBroker, fixedBroker } from './cluster.fixture.ts';

const keys = { storePathRootDir: '/tmp/store' };
const references: ReferenceResolver = {
  title: () => '',
  scenario: () => '',
  requirement: (id) => ({ id, text: '', page: '', url: null }),
};

const brokers: Readonly<Record<string, ConfFile>> = {
  'fixed roles': fixedBroker(0, keys),
  'controller mode': broker(0, keys),
  'DLedger mode': dledgerBroker(0, keys),
};

for (const [mode, file] of Object.entries(brokers))
  test(`a fix that moves a store prints the procedure for ${mode}`, () => {
    const cluster = new Deployment([file], []);
    const findings = diagnose(cluster).filter(({ rule }) => rule.id === 'D27');
    assert.match(findings[0]!.about.remedy, /follow the procedure move-store \(docs\/reference\/procedures\.md\)\.$/);
    const text = renderText({ clusters: [cluster], leftOut: [] }, findings, references, {
      colour: false,
      columns: 200,
    });
    assert.match(text, new RegExp(`Procedure move-store: .* Tested only for ${mode} \\([^)]+\\)\\.\\n`));
  });

import type { HostsBySite } from '../../../../base/sites.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { broker, controller, type RuleTestCase } from '../../testing/cluster.fixture.ts';

const inSites = (sites: HostsBySite, files = [controller(), broker(0), broker(1)]) =>
  files.map(({ facts }) => new ConfFile({ ...facts, sites }));
const spread = { east: ['10.0.0.1', '10.0.1.1'], west: ['10.0.0.2', '10.0.1.2'], north: ['10.0.0.3'] };
const two = { east: ['10.0.0.1', '10.0.0.3', '10.0.1.1'], west: spread.west };

export const cases: readonly RuleTestCase[] = [
  { finds: ['D97/controllers'], bad: inSites(two), nearMiss: inSites(spread) },
  {
    finds: ['D97/controllers'],
    bad: inSites(two, [broker(0), broker(1)]),
    nearMiss: inSites(spread, [broker(0), broker(1)]),
  },
  {
    finds: ['D97/replicas'],
    bad: inSites({ ...spread, east: ['10.0.0.1', '10.0.1.1', '10.0.1.2'], west: ['10.0.0.2'] }),
    nearMiss: inSites(spread),
  },
];

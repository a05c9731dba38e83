import type { Targets } from '../../lab/targets/targets.ts';
import { measureGrowthWithConnections } from './growth/connections.ts';
import { measureGrowthWithLogSize } from './growth/log.ts';
import { measureGrowthWithTopics } from './growth/topics.ts';
import { formatBenchTable } from './table.ts';

/**
 * Prints how one broker's CPU cost grows with its number of topics, its number of connections and the size of its log.
 */
export async function benchGrowth(targets: Targets): Promise<void> {
  console.log(
    'CPU time of one broker; start times run from launch to ready. Compare how the figures grow, not their absolute values.',
  );
  for (const measure of [measureGrowthWithTopics, measureGrowthWithConnections, measureGrowthWithLogSize]) {
    const { what, rows } = await measure(targets);
    const heading = Object.keys(rows[0]!);
    console.log(
      `\n${formatBenchTable(
        [what, ...heading.slice(1)],
        rows.map((row) => Object.values(row).map(String)),
      )}`,
    );
  }
}

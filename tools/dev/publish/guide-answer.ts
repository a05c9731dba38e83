// The README's sentence on what the suite shows about the newest release of Apache RocketMQ.
import { isStock } from '../../model/known-issues/builds.ts';
import { readCompatibilityTable } from '../../suite/report/compatibility.ts';
import { isGuideSection, statementSections } from '../../suite/report/statements/sections.ts';
import type { PageLanguage } from './failover-summary.ts';
import type { BuildVerdictColumn } from './statement-columns.ts';

export function guideAnswer(columns: readonly BuildVerdictColumn[], language: PageLanguage): string {
  const { name, verdicts } = columns.findLast(({ build }) => isStock(build.runs[0]!))!;
  const countOf = (wanted: string, ids: readonly string[]) =>
    ids.filter((id) => verdicts.get(id)!.verdict === wanted).length;
  const cells = readCompatibilityTable().cells.map(({ requirement }) => requirement);
  const guide = statementSections()
    .filter(isGuideSection)
    .flatMap(({ statements }) => statements.map(({ id }) => id));
  const holdingCells = countOf('holds', cells);
  const holding = countOf('holds', guide);
  const broken = countOf('does not hold', guide);
  const open = guide.length - holding - broken;
  const page = 'docs/reference/statements.md';
  if (language === 'zh') {
    const rest = open === 0 ? '' : `，${open} 条尚无结论`;
    return `**在 RocketMQ ${name} 上，兼容性表的 ${cells.length} 格中有 ${holdingCells} 格成立；[部署指南的 ${guide.length} 条陈述](${page})（英文）中，${holding} 条成立，${broken} 条不成立${rest}。**`;
  }
  const rest = open === 0 ? '' : `, with ${open} undecided`;
  return `**On RocketMQ ${name}, ${holdingCells === cells.length ? 'all' : `${holdingCells} of the`} ${cells.length} cells of the compatibility table hold, and of [the guide's ${guide.length} statements](${page}), ${holding} hold and ${broken} do not${rest}.**`;
}

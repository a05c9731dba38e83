import { type JudgedResults, runExitCode, runVerdict } from '../../report/run-verdict.ts';

export const conformanceExitCode = (results: JudgedResults): number => runExitCode(runVerdict(results));

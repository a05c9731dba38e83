import type { Outcome } from '../../../base/verdict.ts';

/** Everything in which a command states its verdict. An output that the command does not have is absent. */
export interface Outputs {
  readonly exitCode: number | undefined;
  readonly terminal: string;
  readonly json?: { readonly outcome?: unknown };
  /** The HTML of the page. */
  readonly page?: string;
  readonly junit?: string;
}

/** One way in which a command reaches a verdict. */
export interface VerdictCase {
  readonly command: string;
  readonly when: string;
  readonly outcome: Outcome;
  /** The words of the verdict, which the terminal and the page must both have. */
  readonly says: RegExp;
  /** True if the case starts servers, which leaves it to `npm run test:all`. */
  readonly isSlow?: true;
  /** @param folder an empty folder that is removed afterwards */
  run(folder: string): Promise<Outputs>;
}

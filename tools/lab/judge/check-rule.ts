import type { FailureFields } from '../../base/failure.ts';

/**
 * - `safety`: the settings forbid a violation under any timing. One observation fails the scenario, whatever the load
 * or a retry shows.
 * - `liveness`: something must happen by a deadline, or holds only while servers meet their timeouts. Overload can
 * cause a violation. Waits and assertions are liveness checks.
 */
export type CheckClass = 'safety' | 'liveness';

/** How the judge decides a check from the rows that it has observed. */
export interface CheckRule<Row extends object = object> {
  /** Names the check's readings in a history, and its violations in reports and known issues. */
  readonly id: string;
  /** For a check that shares a name in reports with others: that name, and the id that tells it from them. */
  readonly reportedAs?: { readonly check: string; readonly id?: string };
  readonly class: CheckClass;
  /** Follows "Expected that". */
  readonly expects: string;
  /** Follows the number of violating rows, as in `messages are not found by their ids`. */
  readonly symptom: string;
  /** Returns the rows that violate the check. It must be pure, because a stored run is judged again. */
  violations(observed: readonly Row[]): readonly object[];
  /** The evidence by which known issues recognize their mechanism in the violating rows. */
  fields?(violating: readonly Row[]): FailureFields;
  /**
   * Makes each violating row a violation of its own, so that a known issue explains only its row. It takes the place of
   * `symptom` and `fields`.
   */
  describe?(violating: Row): {
    readonly text: string;
    readonly fields: FailureFields;
    readonly rows: readonly object[];
  };
}

export const checkNameOf = ({ id, reportedAs }: CheckRule): string => reportedAs?.check ?? id;

import { colourForKey, rankForKey, tagForKey } from '../history/contents.ts';

export interface ConsumerFilterSpec {
  readonly expressionType: 'TAG' | 'SQL92';
  readonly expression: string;
  readonly wants: (key: string) => boolean;
}

export const tagFilter: ConsumerFilterSpec = {
  expressionType: 'TAG',
  expression: 'TagA',
  wants: (key) => tagForKey(key) === 'TagA',
};

/** Each `OR` branch matches some messages that no other branch does. */
export const sqlFilter: ConsumerFilterSpec = {
  expressionType: 'SQL92',
  expression:
    "rank BETWEEN 3 AND 5 AND colour IS NOT NULL OR rank IN ('0', '9') AND TAGS = 'TagA' OR rank > 6 AND rank <= 8 AND colour IS NULL",
  wants(key) {
    const rank = rankForKey(key);
    const colour = colourForKey(key);
    if (rank >= 3 && rank <= 5) return colour !== undefined;
    if (rank === 0 || rank === 9) return tagForKey(key) === 'TagA';
    return rank > 6 && colour === undefined;
  },
};

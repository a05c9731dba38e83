/** The Apache releases that a reference server can emulate: `old` is 4.9.7, and `new` is 5.3.3. */
export const releases = ['old', 'new'] as const;
export type Release = (typeof releases)[number];

/** The `MQVersion` ordinal that each release writes into its frames. */
export const versionOrdinal = { old: 407, new: 479 } as const;

/** The `MQVersion` name of each release, as mqadmin prints it. */
export const versionName = { old: 'V4_9_7', new: 'V5_3_3' } as const;

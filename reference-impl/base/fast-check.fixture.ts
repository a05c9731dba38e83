import * as fc from 'fast-check';

// Tests replay the same cases every time. Set SWITCHLAB_SEED to search for others.
fc.configureGlobal({ seed: Number(process.env.SWITCHLAB_SEED ?? 1) });

export { fc };

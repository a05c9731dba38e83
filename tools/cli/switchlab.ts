// Runs a command in a checkout: from a bundle of the current sources if there can be one, or else from the sources.
import { setSourceMapsSupport } from 'node:module';
import { pathToFileURL } from 'node:url';
import { fileInBundle, fileOf } from '../base/paths/entry-points.ts';
import { cachedTools } from '../lab/bundles/cached-tools.ts';

const dispatcher = 'tools/cli/dispatch.ts';
const bundle = await cachedTools();
if (bundle !== null) setSourceMapsSupport(true);
await import(pathToFileURL(bundle === null ? fileOf(dispatcher) : fileInBundle(bundle, dispatcher)).href);

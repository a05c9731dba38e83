// Usage: node tools/dev/publish/rollouts.ts RUN_FOLDER
import { SetupError } from '../../base/errors.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { publishRollouts } from '../../suite/matrix/rollout/published.ts';
import { readMatrix } from '../../suite/matrix/write.ts';

const [folder = '.'] = process.argv.slice(2);
const matrix = readMatrix(folder);
if (matrix === null) throw new SetupError(`${folder} has no matrix.json. Name the folder of a run of matrix.`);
console.log(`Published ${countWithNoun(publishRollouts(matrix), 'rollout')}.`);

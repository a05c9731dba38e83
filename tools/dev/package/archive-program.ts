import { userWorkingFolder } from '../../base/paths/user-folder.ts';
import { buildArchive } from './archive.ts';

console.log(await buildArchive(userWorkingFolder()));

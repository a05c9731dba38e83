import { accountsFileReader } from '../auxiliary-files/accounts.ts';
import { ansibleReader } from './ansible/ansible.ts';
import { composeReader } from './docker/compose.ts';
import { kubernetesReader } from './kubernetes/kubernetes.ts';
import type { SourceReader } from './reader.ts';
import { shellReader } from './shell/shell.ts';
import { tlsFileReader } from '../auxiliary-files/tls.ts';
import { toolsFileReader } from '../auxiliary-files/tools-file.ts';

/** The readers for all supported kinds of input file. Each file is read by the first reader that accepts it. */
export const sourceReaders: readonly SourceReader[] = [
  ansibleReader,
  accountsFileReader,
  toolsFileReader,
  tlsFileReader,
  kubernetesReader,
  composeReader,
  shellReader,
];

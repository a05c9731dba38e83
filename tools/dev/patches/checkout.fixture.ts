import { execa } from 'execa';

export async function git(cwd: string, ...args: string[]): Promise<void> {
  await execa('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...args], { cwd });
}

export async function commitAll(cwd: string, message: string): Promise<void> {
  await git(cwd, 'add', '.');
  await git(cwd, 'commit', '-m', message);
}

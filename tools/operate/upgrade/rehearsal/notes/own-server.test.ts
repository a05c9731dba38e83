import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { asAssumedRelease } from '../../site/running-release.ts';
import { ownServerNoticeOf } from './own-server.ts';

const said = (from: string, to: string, argv: readonly string[]) =>
  ownServerNoticeOf(parseOneTarget(from), parseOneTarget(to), argv);

test('a rehearsal on the reference server says so, and gives the full command for the real releases', () => {
  const ownNotice = said('reference:old', 'reference:new', ['my conf/', '--goal', 'controller-mode'])!;
  assert.match(ownNotice.said, /the reference server, not Apache RocketMQ/);
  assert.match(
    ownNotice.command,
    /rehearse -- 'my conf\/' --goal controller-mode --from apache:4\.9\.7 --to apache:5\.3\.3$/,
  );
});

test('the suggested command replaces --from and --to, whether written with a space or an equals sign', () => {
  const { command } = said('reference:old', 'apache:5.4.0', ['--from', 'reference:old', 'a/', '--to=apache:5.4.0'])!;
  assert.match(command, /rehearse -- a\/ --from apache:4\.9\.7 --to apache:5\.4\.0$/);
});

test('the suggested command keeps a profile, except that of the reference server', () => {
  const kept = (...argv: string[]) => /-- (.*) --from/.exec(said('reference:old', 'reference:new', argv)!.command)![1];
  assert.equal(kept('--profile', 'compressed', 'a/'), 'a/');
  assert.equal(kept('--profile=compressed', '--to=reference:new', 'compressed'), 'compressed');
  assert.equal(kept('--profile', 'tuned', 'a/'), '--profile tuned a/');
});

test('a rehearsal of real releases has no notice about the reference server', () => {
  assert.equal(said('apache:4.9.7', 'apache:5.3.3', ['a/']), null);
});

test('secrets in the arguments are masked in the suggested command, which goes into the runbook', () => {
  const user = 'initAuthenticationUser={"username":"u","password":"geheim"}';
  const argv = ['a/', '--set', user, 'tls.server.keyPassword=geheim', 'a=1', '--set=objectStoreSecretKey=geheim'];
  const { command } = said('reference:old', 'reference:new', argv)!;
  assert.doesNotMatch(command, /geheim/);
  assert.match(command, /"username":"u","password":"\*\*\*"\}' 'tls\.server\.keyPassword=\*\*\*' a=1 /);
});

test('an assumed release is not in the command, and the notice asks for the real one', () => {
  const ownNotice = ownServerNoticeOf(asAssumedRelease(parseOneTarget('reference:old')), parseOneTarget('5.5.1'), [
    'a/',
  ])!;
  assert.match(`${ownNotice.said} ${ownNotice.command}`, /replace YOUR_RELEASE.* --from YOUR_RELEASE /);
});

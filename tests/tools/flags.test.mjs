import assert from 'node:assert/strict';
import test from 'node:test';
import { portOf, readFlags, repositoryOf } from '../../tools/lib/flags.mjs';

const OPTIONS = { port: { type: 'string', default: '5173' }, lan: { type: 'boolean' } };
const read = (...args) => readFlags(args, OPTIONS);

test('flags are read, and --yes is known everywhere', () => {
  assert.deepEqual(
    { ...read('--port', '80', '--lan', '--yes') },
    { port: '80', lan: true, yes: true },
  );
  assert.equal(read().port, '5173');
  assert.equal(portOf('80'), 80);
});

test('what is unknown is refused with what is allowed', () => {
  const rows = [
    [['--prot', '80'], '--prot'],
    [['80'], '80'],
    [['--port'], '--port without a value'],
    [['--lan=no'], '--lan=no'],
    [['-p'], '-p'],
  ];
  for (const [args, found] of rows) {
    const message = `found ${found}, allowed --port PORT, --lan, --yes`;
    assert.throws(() => read(...args), { message, status: 2 });
  }
  assert.throws(() => portOf('0'), { message: '--port: found 0, allowed 1 to 65535' });
});

test('a repository is a web address, and a token in it is not repeated', () => {
  const address = 'https://git.example/ann/playground';
  for (const ending of ['', '/', '.git', '.git/'])
    assert.equal(repositoryOf(address + ending), address);
  const allowed = 'allowed the web address of a repository, such as https://github.com/OWNER/NAME';
  const refused = (text, found = text) =>
    assert.throws(() => repositoryOf(text), {
      message: `--repository: found ${found}, ${allowed}`,
      status: 2,
    });
  refused('ann/playground');
  refused('javascript:alert(1)');
  refused('https://git.example/');
  refused(`${address}?tab=readme`);
  refused(`${address} `);
  refused('', 'nothing');
  refused('git@git.example:ann/playground.git', 'a user name');
  refused('https://ann:token@git.example/ann/playground', 'a user name');
});

import { expect, test } from 'vitest';
import { type NodeFlags, readFlags } from './flags.ts';

const read = (...more: string[]) =>
  readFlags(['--ring', 't', '--name', 'A', '--listen', '127.0.0.1:0', ...more]) as NodeFlags;

test.each([
  ['host:7001', 'ws://host:7001'],
  ['[::1]:7001', 'ws://[::1]:7001'],
  ['host:443', 'wss://host'],
  ['http://host:7001/', 'ws://host:7001'],
  ['HTTPS://host', 'wss://host'],
  ['https://host/nodes/B/rings/t', 'wss://host/nodes/B'],
  ['wss://host/prefix/', 'wss://host/prefix'],
  ['wss://host/rings/t/socket', 'wss://host'],
])('--join %s dials %s', (text, base) => {
  expect(read('--join', text).join[0]?.address).toBe(`${base}/rings/t/socket`);
});

test.each(['', 'host', 'host:0', 'host:65536', 'ftp://host', 'wss://', 'https://host/rings/other'])(
  '--join "%s" is rejected',
  (text) => expect(() => read('--join', text)).toThrow(/^--join: found .*, allowed/),
);

test('the error for a link to the page omits the secret', () => {
  expect(() => read('--join', 'https://host/#ring=t.00ff')).toThrow('found https://host/#…,');
});

test('--advertise adds the path of the socket unless a WebSocket URL has a path', () => {
  expect(read('--advertise', 'wss://host').advertise).toBe('wss://host/rings/t/socket');
  expect(read('--advertise', 'wss://host/mapped').advertise).toBe('wss://host/mapped');
});

test('--hand-over is refused with the reason', () => {
  expect(() => read('--hand-over')).toThrow(/always hands over all its data. Leave it out/);
});

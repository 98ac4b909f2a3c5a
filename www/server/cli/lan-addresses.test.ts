import { expect, test } from 'vitest';
import { lanAddresses } from './lan-addresses';

const ipv4 = (address: string, more = {}) => [
  { address, family: 'IPv4' as const, internal: false, mac: '3c:22:fb:01:02:03', ...more },
];

test.each([
  ['docker0', '172.17.0.1', {}],
  ['bridge100', '192.168.64.1', {}],
  ['vEthernet (WSL)', '172.28.0.1', {}],
  ['VMware Network Adapter VMnet8', '192.168.80.1', {}],
  ['Ethernet 2', '192.168.56.1', { mac: '0a:00:27:00:00:0c' }],
  ['Ethernet', '169.254.7.9', {}],
])('Wi-Fi comes before %s at %s', (name, address, more) => {
  const interfaces = { [name]: ipv4(address, more), 'Wi-Fi': ipv4('192.168.1.20') };
  expect(lanAddresses(interfaces)).toEqual(['192.168.1.20', address]);
});

test('loopback and IPv6 addresses are left out', () => {
  const lo = ipv4('127.0.0.1', { internal: true });
  expect(lanAddresses({ lo, en0: ipv4('fe80::1', { family: 'IPv6' }) })).toEqual([]);
});

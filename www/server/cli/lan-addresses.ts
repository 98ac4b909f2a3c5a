/** Chooses the addresses at which other devices can reach this machine. */

import type { NetworkInterfaceInfo } from 'node:os';

type Address = Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal' | 'mac'>;

/** Interfaces of containers, virtual machines and VPNs: Unix names, then Windows names. */
const VIRTUAL_NAMES = [
  /^(docker|br-|bridge|veth|virbr|vbox|vmnet|utun|tun|tap|wg|zt)/,
  /vEthernet|VirtualBox|VMware|VPN|WireGuard|Tailscale|ZeroTier|Bluetooth/i,
];
/** Windows often calls VirtualBox's host-only adapter just "Ethernet 2". */
const VIRTUALBOX_MAC = '0a:00:27:';
/** An interface that got no DHCP lease assigns itself such an address. */
const LINK_LOCAL = '169.254.';

/** Returns the external IPv4 addresses, those that a phone can probably reach first. */
export function lanAddresses(interfaces: NodeJS.Dict<Address[]>): string[] {
  const likely: string[] = [];
  const unlikely: string[] = [];
  for (const [name, addresses = []] of Object.entries(interfaces)) {
    for (const { address, family, internal, mac } of addresses) {
      if (family !== 'IPv4' || internal) continue;
      const isVirtual =
        VIRTUAL_NAMES.some((pattern) => pattern.test(name)) || mac.startsWith(VIRTUALBOX_MAC);
      (isVirtual || address.startsWith(LINK_LOCAL) ? unlikely : likely).push(address);
    }
  }
  return [...likely, ...unlikely];
}

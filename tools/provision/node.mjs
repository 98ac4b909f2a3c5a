// @ts-check
// Node itself. Imported before anything else, so it keeps to what old versions understand.

import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(
  readFileSync(new URL('../../package.json', import.meta.url), 'utf8'),
);
const REQUIRED = engines.node.replace('>=', '');

/**
 * @param {string} version
 * @returns {boolean}
 */
export function isSupported(version) {
  return version.localeCompare(REQUIRED, 'en', { numeric: true }) >= 0;
}

export function demandNode() {
  if (isSupported(process.versions.node)) return;
  console.error(
    `✕ Node ${process.versions.node} is not supported: use ${REQUIRED} or newer. ` +
      `Install it with:\n\n${installSteps()}`,
  );
  process.exit(1);
}

function installSteps() {
  if (process.platform === 'win32') {
    return '    winget install OpenJS.NodeJS.LTS\n\nThen open a new terminal.';
  }
  const [major] = REQUIRED.split('.');
  // Without N_PREFIX, n writes to /usr/local, which needs root.
  return (
    `    N_PREFIX="$HOME/.n" npx --yes n ${major} && export PATH="$HOME/.n/bin:$PATH"\n\n` +
    'To keep it, add the export to your shell’s profile.'
  );
}

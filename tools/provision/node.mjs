// @ts-check
// Node itself. Imported before anything else, so it keeps to what old versions understand.

const RECOMMENDED = 24;

/**
 * Whether vite runs on this version. `engines` in package.json states the same range.
 * @param {string} version
 * @returns {boolean}
 */
export function isSupported(version) {
  const [major, minor] = version.split('.').map(Number);
  return major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);
}

export function demandNode() {
  if (isSupported(process.versions.node)) return;
  console.error(
    `✕ Node ${process.versions.node} is not supported: use 22.12 or newer, or Node 20 from ` +
      `20.19. Install a current version with:\n\n    ${installLine()}\n`,
  );
  process.exit(1);
}

function installLine() {
  if (process.platform === 'darwin') return 'brew install node';
  if (process.platform === 'win32') return 'winget install OpenJS.NodeJS.LTS';
  return `npx --yes n ${RECOMMENDED}   # or your distribution’s package of Node ${RECOMMENDED}`;
}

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
      `20.19. Install a current version with:\n\n${installSteps()}`,
  );
  process.exit(1);
}

function installSteps() {
  if (process.platform === 'win32') {
    return '    winget install OpenJS.NodeJS.LTS\n\nThen open a new terminal.';
  }
  // Without N_PREFIX, n writes to /usr/local, which needs root.
  return (
    `    N_PREFIX="$HOME/.n" npx --yes n ${RECOMMENDED} && export PATH="$HOME/.n/bin:$PATH"\n\n` +
    'To keep it, add the export to your shell’s profile.'
  );
}

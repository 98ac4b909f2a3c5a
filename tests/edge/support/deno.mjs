import installer from 'deno/install_api.cjs';

/**
 * Returns the path of Deno itself. Without its install script, node_modules/.bin/deno is a wrapper
 * that forwards no signals.
 * @returns {string}
 */
export const denoProgram = () => installer.runInstall();

// @ts-check
// Writes command lines that the user can paste. It is JavaScript, because tools/ imports it too.

import { resolve } from 'node:path';

/**
 * @typedef {object} Shell
 * @property {string} invitation Introduces example commands.
 * @property {string} curl
 * @property {string} move Renames a file, and replaces any other of that name.
 * @property {string} npm
 * @property {string} npx
 * @property {(text: string) => string} quote Returns one argument with exactly this text.
 * @property {(value: object) => string} json Returns an argument of `npx`, for JSON without spaces.
 * @property {(before: string, file?: string, after?: string) => string} withSecret Returns one
 * argument, into which the shell inserts the secret from `file`, or else from `DYNAMO_SECRET`.
 */

const PLAIN_WORD = /^[\w/][\w/.:-]*$/;

/** @type {Shell} */
const POSIX = {
  invitation: 'Try:',
  curl: 'curl',
  move: 'mv',
  npm: 'npm',
  npx: 'npx',
  quote: (text) => (PLAIN_WORD.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`),
  json: (value) => POSIX.quote(JSON.stringify(value)),
  withSecret(before, file, after = '') {
    const escaped = (/** @type {string} */ text) => text.replace(/["$`\\]/g, '\\$&');
    // Another terminal may be in another folder.
    const secret = file ? `$(cat ${POSIX.quote(resolve(file))})` : '$DYNAMO_SECRET';
    return `"${escaped(before)}${secret}${escaped(after)}"`;
  },
};

/**
 * PowerShell also ends a string at a typographic quote (about_Quoting_Rules).
 * @param {string} text
 */
const verbatim = (text) => `'${text.replace(/['‘’‚‛]/g, '$&$&')}'`;

/** @type {Shell} */
const POWERSHELL = {
  invitation: 'Try, in PowerShell:',
  // In PowerShell 5, `curl` is an alias of Invoke-WebRequest.
  curl: 'curl.exe',
  move: 'mv -Force -LiteralPath',
  // `npm` would be npm.ps1, which loses the `--` before a script's flags (npm/cli#4903).
  npm: 'npm.cmd',
  npx: 'npx.cmd',
  quote: (text) => (PLAIN_WORD.test(text) ? text : verbatim(text)),
  // PowerShell does not escape the double quotes in the arguments of a batch file (about_Parsing).
  json: (value) => verbatim(JSON.stringify(value).replaceAll('"', '\\"')),
  withSecret(before, file, after = '') {
    const secret = file
      ? `(Get-Content -LiteralPath ${verbatim(resolve(file))})`
      : '$env:DYNAMO_SECRET';
    return `(${[verbatim(before), secret, ...(after ? [verbatim(after)] : [])].join(' + ')})`;
  },
};

/**
 * Returns the user's shell. On Windows that is PowerShell, unless Git Bash has set MSYSTEM.
 * @param {Pick<NodeJS.Process, 'platform' | 'env'>} host
 */
export function userShell({ platform, env } = process) {
  return platform === 'win32' && !env.MSYSTEM ? POWERSHELL : POSIX;
}

/**
 * Returns a curl command. With `secret`, it sends the one in that file or in `DYNAMO_SECRET`.
 * @param {string} url
 * @param {{ args?: string[], secret?: { file?: string } }} request
 */
export function curlLine(url, { args = [], secret }, shell = userShell()) {
  const header = secret ? ['-H', shell.withSecret('Authorization: Bearer ', secret.file)] : [];
  // Windows cannot connect to the address that stands for all interfaces.
  const target = url.replace('//0.0.0.0:', '//127.0.0.1:').replace('//[::]:', '//[::1]:');
  const words = [...args, target].map((arg) => (/^-[\w-]+$/.test(arg) ? arg : shell.quote(arg)));
  return [shell.curl, ...header, ...words].join(' ');
}

/** Says where to run a Unix tool, such as iconv, that Windows has only with Git. */
export const whereUnixToolsRun = process.platform === 'win32' ? ' in Git Bash' : '';

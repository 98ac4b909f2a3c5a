/** Marks the practice answers in progress files, and writes a table for the class. */

import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { initSync, Sim } from '../../../pkg/dynamo_playground.js';
import { type Cell, csv } from '../../../shared/csv.ts';
import { ClassTable } from '../../../shared/practice/class-table.ts';
import { checkSize, type Progress, readProgress } from '../../../shared/practice/progress.ts';
import { parseSet, type QuestionSet } from '../../../shared/practice/sets.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { BAD_INPUT, FAILED, print, progressReporter, say, systemReason } from '../simulator.ts';

export const usage = (invocation: string): string => `\
Marks the practice answers in progress files again, and prints a CSV with a row for each file.

  ${invocation} PATH... [--set LINK] [--out FILE]

  PATH        a file that a student saved under "My progress", or a folder. Of a folder and its
              subfolders, all .json and .txt files are read.
  --set LINK  mark only the questions of this set, with a column for each
  --out FILE  write the CSV to this file. On Windows, use this instead of ">".

Only the first answer to a question counts. Anyone can edit a file, so it does not prove who
answered.

Exit status: 0 all files were marked, 1 the CSV could not be written, 2 a file or an argument is
invalid. Valid files are still listed.`;

const READ = /\.(?:json|txt)$/i;
/** What operating systems and archivers add to a folder. */
const HIDDEN = /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i;

export function main(args: string[]): void {
  const options = { set: { type: 'string' }, out: { type: 'string' } } as const;
  const { values, positionals } = parseFlags({ args, options, allowPositionals: true });
  if (positionals.length === 0) throw new BadFlag('progress: found no files, allowed one or more');
  const set = values.set === undefined ? null : readSet(values.set);
  if (values.out !== undefined) checkOutput(values.out);
  const files = [...new Set(positionals.flatMap(filesAt))];
  initSync({ module: readModule('dynamo_playground') });
  const report = progressReporter();
  let done = 0;
  const table = new ClassTable(Sim, set, () => report(() => `${done} of ${files.length} files`));
  const rows: Cell[][] = [table.columns];
  for (const file of files) {
    try {
      const progress = readFile(file);
      rows.push(table.row(file, { ...progress, name: stripVTControlCharacters(progress.name) }));
      if (table.lacksSet(progress)) warn(`! ${file} has no answers for this set. Check the link.`);
    } catch (error) {
      refuse(file, systemReason(error));
    }
    done += 1;
  }
  if (values.out === undefined) print(csv(rows, { isExact: true }));
  else write(values.out, rows);
}

/** A student chooses the file's name and content, and must not control the teacher's terminal. */
function warn(line: string): void {
  say(stripVTControlCharacters(line).replace(/\p{Cc}/gu, ' '));
}

function refuse(path: string, reason: string): void {
  warn(`✕ ${path} was not marked: ${reason}`);
  process.exitCode = BAD_INPUT;
}

function readSet(link: string): QuestionSet {
  try {
    return parseSet(link);
  } catch (error) {
    throw new BadFlag(`--set: ${link} is not the link of a set. ${(error as Error).message}`);
  }
}

/** `--out *.json` without a name for the table must not overwrite a student's file. */
function checkOutput(file: string): void {
  if (file && (!existsSync(file) || /\.csv$/i.test(file))) return;
  throw new BadFlag(`--out: found ${file || 'nothing'}, allowed a new file, or a .csv to replace`);
}

/** Does not follow links to folders, which could form a loop. */
function filesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  entries.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (HIDDEN.test(entry.name)) return [];
    if (entry.isDirectory()) return filesIn(path);
    if (READ.test(entry.name)) return path;
    if (!/\.csv$/i.test(entry.name)) warn(`! ${path} was skipped: it is not a .json or .txt file`);
    return [];
  });
}

function filesAt(path: string): string[] {
  try {
    const files = statSync(path).isDirectory() ? filesIn(path) : [path];
    if (files.length === 0) refuse(path, 'the folder has no .json or .txt files');
    return files;
  } catch (error) {
    refuse(path, systemReason(error) + (/[*?]/.test(path) ? '. Give the folder instead.' : ''));
    return [];
  }
}

function readFile(file: string): Progress {
  const stats = statSync(file);
  if (!stats.isFile()) throw new Error('it is not a regular file');
  checkSize(stats.size);
  return readProgress(readFileSync(file));
}

function write(file: string, rows: readonly Cell[][]): void {
  try {
    writeFileSync(file, csv(rows, { isExact: true }));
    say(`Wrote ${file} with ${rows.length - 1} ${rows.length === 2 ? 'row' : 'rows'}.`);
  } catch (error) {
    say(`${file} could not be written: ${systemReason(error)}`);
    process.exitCode = FAILED;
  }
}

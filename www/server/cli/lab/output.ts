/** A lab's report as text for a terminal, and in Gradescope's `results.json` format. */

import { problemText, type Report, type TestResult } from '../../../shared/lab/report.ts';

export function gradescope({ score, problem, tests }: Report): object {
  return {
    score,
    // By default Gradescope renders this field as HTML, and it may quote the student's code.
    ...(problem && { output: problemText(problem), output_format: 'text' }),
    tests: tests.map((test) => ({
      name: test.name,
      score: test.passed ? test.points : 0,
      max_score: test.points,
      status: test.passed ? 'passed' : 'failed',
      output: details(test).join('\n'),
      visibility: test.visibility,
    })),
  };
}

export function plainText({ score, maxScore, problem, tests }: Report): string {
  const lines = tests.flatMap((test) => {
    const { passed, name, points } = test;
    if (passed) return `✓ ${name} (${points}/${points})`;
    return [`✕ ${name} (0/${points})`, ...details(test).map((line) => `    ${line}`)];
  });
  const shown = problem ? [`✕ ${problemText(problem)}`] : lines;
  return `${[...shown, `Score: ${score} of ${maxScore}`].map(printable).join('\n')}\n`;
}

/** A solution must not send escape sequences or forged lines to the teacher's terminal. */
const printable = (line: string): string =>
  line.replace(/\p{Cc}/gu, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`);

function details({ message, trace = [], carts = [] }: TestResult): string[] {
  const steps = trace.flatMap(({ action, read, wrote, log }, i) => [
    `${i + 1}. ${action}`,
    ...(read ?? []).map((cart) => `     read   ${cart}`),
    ...(read?.length === 0 ? ['     read   no version'] : []),
    ...log.flatMap((text) => text.split('\n')).map((line) => `     logged ${line}`),
    ...(wrote ? [`     wrote  ${wrote}`] : []),
  ]);
  return [message, ...carts, ...steps];
}

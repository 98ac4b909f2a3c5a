/** The worker's side of a grading job. `watchdog.ts` has the other side. */

import { LabError } from './file.ts';
import { grade } from './grade.ts';
import type { Simulator } from './ring.ts';
import { Sandbox } from './sandbox.ts';
import type { Job, WorkerMessage } from './watchdog.ts';

export interface Modules {
  simulator: Simulator;
  /** QuickJS, compiled. A browser fetches it by itself. */
  wasmModule?: WebAssembly.Module;
}

export async function runJob(
  { lab, source }: Job,
  load: () => Promise<Modules>,
  post: (message: WorkerMessage) => void,
): Promise<void> {
  try {
    const { simulator, wasmModule } = await load();
    const sandbox = new Sandbox(source, {
      wasmModule,
      onEnter: (name) => post({ type: 'enter', name }),
      onLeave: () => post({ type: 'leave' }),
    });
    post({ type: 'graded', report: await grade(simulator, lab, sandbox) });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    post({ type: error instanceof LabError ? 'invalid' : 'crashed', message });
  }
}

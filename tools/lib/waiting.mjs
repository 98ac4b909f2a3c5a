// The page is served while its modules are being built: what asks for one waits until it is there.

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { modules, pkg } from './paths.mjs';

/** For vite's server: `world` is settled when the first module is there, `others` when all are. */
export function waitingFor({ world, others }) {
  let isWhole = false;
  others.then(
    () => {
      isWhole = true;
    },
    () => {},
  );
  const [first, ...later] = modules.map(({ name }) => `${pkg}/${name}.js`);
  const built = new Map([
    [first, world],
    [`${pkg}/frame.js`, world],
    [`${pkg}/kinds.js`, world],
    ...later.map((face) => [face, others]),
  ]);
  return {
    name: 'waiting-for-modules',
    enforce: 'pre',
    /**
     * vite refuses an import of what is not there yet. Its search for packages passes by what has
     * a name and no place.
     */
    resolveId(id, _importer, { scan } = {}) {
      const face = [...built.keys()].find((one) => basename(one) === basename(id));
      if (!face || existsSync(face)) return null;
      return scan ? basename(face) : face;
    },
    async load(id) {
      await built.get(id);
    },
    /** A page that is open goes on with the module that it has. */
    hotUpdate({ file }) {
      return !isWhole && file.startsWith(pkg) ? [] : undefined;
    },
  };
}

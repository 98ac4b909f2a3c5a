/** What makes the built element one that other pages can take, with a bundler or without. */

import type { Plugin } from 'vite';

const ELEMENT = 'dynamo-playground.js';

/** The one file whose name never changes leads to the element. */
const entry: Plugin = (() => {
  let chunk = '';
  return {
    name: 'element',
    apply: 'build',
    buildStart() {
      const id = `${import.meta.dirname}/src/elsewhere.ts`;
      chunk = this.emitFile({ type: 'chunk', id, name: 'element', preserveSignature: 'strict' });
    },
    generateBundle(_, bundle) {
      // `isSuperseded` looks for the name of the build, which is the hash of this chunk.
      const core = Object.values(bundle).find(({ name }) => name === 'core')?.fileName;
      const source = `export * from './${this.getFileName(chunk)}';\n// Build: ${core}\n`;
      this.emitFile({ type: 'asset', fileName: ELEMENT, source });
    },
  };
})();

/** As vite writes the address of a file beside this one. */
const ADDRESS =
  /new URL\(new URL\(([`'"][^`'"]+[`'"]),import\.meta\.url\)\.href,``\+import\.meta\.url\)/g;

/** Bundlers know one form, and take the file along where they see it. */
const addresses: Plugin = {
  name: 'addresses',
  apply: 'build',
  enforce: 'post',
  generateBundle(_, bundle) {
    for (const file of Object.values(bundle)) {
      const plain = (text: string) => text.replace(ADDRESS, 'new URL($1,import.meta.url)');
      if (file.type === 'chunk') file.code = plain(file.code);
      else if (file.fileName.endsWith('.js')) file.source = plain(String(file.source));
    }
  },
};

export const elsewhere = [entry, addresses];

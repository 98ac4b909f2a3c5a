/** The part of Eleventy's API that manual.ts uses. The package ships no declarations. */

declare module '@11ty/eleventy' {
  export interface Config {
    benchmarks: { config: { setMinimumThresholdMs(ms: number): void } };
    addPlugin(plugin: unknown, options: object): void;
    addTemplate(path: string, content: string | object, data?: object): void;
    setTemplateFormats(formats: string[]): void;
  }
  export const IdAttributePlugin: unknown;
  export default class Eleventy {
    constructor(
      input: string,
      output: string,
      options: { configPath: false; quietMode: boolean; config(config: Config): void },
    );
    toJSON(): Promise<{ url: string; content: string }[]>;
  }
}

export function bundleLan(): Promise<string>;
export function bundleCommand(): Promise<string>;
export function bundleEdge(): Promise<string>;
export function bundleWorker(entry?: string, name?: string): Promise<string>;
export function startWorkerd(options: {
  script: string;
  port?: number;
  folder: string;
  bindings: Record<string, string>;
  site?: string;
}): Promise<{ runtime: { dispose(): Promise<void> }; url: string }>;

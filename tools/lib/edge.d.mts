export function bundleLan(): Promise<string>;
export function bundleCommand(): Promise<string>;

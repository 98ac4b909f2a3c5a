/** How long a kill or a network partition lasts unless the command says otherwise, and at most. */
export const FAULT_MS = 120_000;
export const FAULT_MS_MAX = 600_000;

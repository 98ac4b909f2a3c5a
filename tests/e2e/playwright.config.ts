import { fileURLToPath } from 'node:url';
import { defineConfig, devices, type Project } from '@playwright/test';

const root = fileURLToPath(new URL('../..', import.meta.url));
const port = Number(process.env.E2E_PORT ?? 4173);
// A page that is served already, such as `npm start`'s: then nothing is built.
const served = process.env.E2E_URL;
const vite = (task: string): string => `vite ${task} www -c www/vite.config.ts --logLevel warn`;
const preview = `${vite('preview')} --port ${port} --strictPort`;
// Set by `npm test`, which has built dist/. When Playwright is called directly, it runs every file,
// and dist/ is built here from whatever modules are in www/pkg.
const files: string[] | null = JSON.parse(process.env.E2E_FILES ?? 'null');
// `npm test` finds a Chromium and names it here; without it Playwright takes its own.
const chromiumPath = process.env.CHROME_PATH;
// Chromium refuses its sandbox to root, and in most containers.
const isRoot = process.getuid?.() === 0;
const quiet = [
  '--disable-background-networking',
  '--disable-component-update',
  // Without a graphics processor, its emulation costs more than drawing in software.
  '--disable-gpu',
  '--disable-sync',
  '--no-first-run',
];

const viewport = { width: 1440, height: 900 };

const chromium: Project = {
  name: 'chromium',
  use: {
    ...devices['Desktop Chrome'],
    // The site follows the system. Tests of the other themes choose them.
    colorScheme: 'dark',
    viewport,
    launchOptions: {
      ...(chromiumPath ? { executablePath: chromiumPath } : {}),
      args: isRoot ? ['--no-sandbox', ...quiet] : quiet,
    },
  },
};

/** The system's Firefox, over WebDriver BiDi, which emulates neither touch nor media. */
const firefox: Project = {
  name: 'firefox',
  grepInvert: /@emulated/,
  use: {
    ...devices['Desktop Firefox'],
    channel: 'moz-firefox',
    viewport,
    launchOptions: { executablePath: process.env.FIREFOX_PATH ?? '' },
  },
};

export default defineConfig({
  testDir: '.',
  outputDir: `${root}/test-results`,
  forbidOnly: Boolean(process.env.CI),
  ...(files && { testMatch: files.map((file) => `**/${file}`) }),
  fullyParallel: true,
  // A page mostly waits, for virtual time or for axe, so two share two cores well.
  workers: 2,
  // These end what hangs. A slow machine is no fault, and the longest test takes two minutes on two
  // quick cores.
  timeout: 360_000,
  expect: { timeout: 15_000 },
  reporter: [['list']],
  use: {
    // What a page keeps for later would answer in the place of the network that tests change.
    serviceWorkers: 'block',
    actionTimeout: 90_000,
    baseURL: served ?? `http://127.0.0.1:${port}/`,
  },
  projects: [process.env.E2E_BROWSER === 'firefox' ? firefox : chromium],
  ...(served
    ? {}
    : {
        webServer: {
          command: files ? preview : `${vite('build')} && ${preview}`,
          cwd: root,
          url: `http://127.0.0.1:${port}/`,
          timeout: 120_000,
          reuseExistingServer: false,
        },
      }),
});

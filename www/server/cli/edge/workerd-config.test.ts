import { expect, test } from 'vitest';
import { configText } from './workerd-config.mjs';

test.for(['NodeObject', 'RoomsObject'])('%s keeps the key of existing data folders', (name) => {
  const text = configText({ port: 0, folder: 'objects', bindings: {} });
  expect(text).toContain(`className = "${name}", uniqueKey = "-${name}"`);
});

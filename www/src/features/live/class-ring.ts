/** What a class needs of its live ring. */

import type { RealPort } from '../../ports/real/port';
import type { ClassRing } from '../../state/classroom';
import { CART } from '../../state/content/scenarios';
import { forget } from '../../state/rings';
import { KeyForm } from '../../ui/key-form/key-form';

export function classRing(port: RealPort): ClassRing {
  const { ring, commands } = port;
  const draft = { key: CART, value: 'bread', via: '' };
  const form = new KeyForm(port, { draft, name: ring.ownName });
  return {
    run: ring.run,
    ui: ring.ui,
    requests: () => ring.client.requests,
    request: async (request) => {
      await ring.show(request.key);
      const { op, done } = commands.request({
        ...request,
        client: ring.ownName,
        trustsFallbacks: true,
      });
      await done;
      return op;
    },
    cartVersions: () => ring.stage.cartVersions,
    requestForm: () => form.template(),
    update: () => ring.update(),
    fail: (reason) => ring.fail(reason),
    vanish: async (fragment) => {
      await ring.local?.delete(ring.ownName).catch(() => undefined);
      forget(ring.link?.ring ?? '');
      location.hash = fragment;
    },
  };
}

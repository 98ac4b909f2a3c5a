/** Entry point for Deno: `deno run --allow-net --allow-read www/edge/deno.ts [PORT]`. */

import '../server/adapters/deno/main.ts';

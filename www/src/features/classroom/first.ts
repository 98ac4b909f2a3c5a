/**
 * The first script of a built page: a device of a class takes its seat while the files that draw
 * are still on their way.
 */

import { connect } from './participant';

// What is wrong with the link the page says, once there is one.
if (location.hash.startsWith('#room=')) connect().catch(() => {});

// Films real nodes, whose clocks a recorder cannot control.

const FRAME_MS = 140;

/** Films the page in real time. Returns what ends the film. */
export async function film(page) {
  const session = await page.context().newCDPSession(page);
  const shots = [];
  let latest;
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    latest = { data, sessionId };
  });
  // The browser sends the next frame once this one is acknowledged.
  const timer = setInterval(() => {
    if (!latest) return;
    shots.push({ shot: Buffer.from(latest.data, 'base64'), at: performance.now() });
    void session.send('Page.screencastFrameAck', { sessionId: latest.sessionId });
    latest = undefined;
  }, FRAME_MS);
  page.once('close', () => clearInterval(timer));
  await session.send('Page.startScreencast', { format: 'png' });
  return (lastMs) => {
    clearInterval(timer);
    const durationOf = (i) => Math.round((shots[i + 1]?.at ?? shots[i].at + lastMs) - shots[i].at);
    return shots.map(({ shot }, i) => ({ shot, ms: durationOf(i) }));
  };
}

/** Hovers first, so that a viewer sees which button is pressed. */
export async function press(button) {
  await button.hover();
  await button.page().waitForTimeout(1_000);
  await button.click();
}

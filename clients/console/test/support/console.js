// What a file of browser tests begins with.
import assert from 'node:assert/strict';
import { after, afterEach, before } from 'node:test';
import { PASSWORD, startBroker, startBrokerWithUsers, startDev } from './broker.js';
import { launch, openWindow } from './browser.js';

export { deploy, PASSWORD, work } from './broker.js';
export { expectAccessible, picture, screenshots, until } from './browser.js';

/**
 * One broker and one Chromium for the tests of a file. `users` are roles by names, `settings` are the broker's, and
 * `prepare` is given the broker before the first test. After each test its windows are closed, and their problems fail it.
 * With `folder`, the broker is that of `skep dev`: see editor.js.
 */
export function useConsole({ settings = [], users, folder, prepare } = {}) {
  let windows = [];
  const it = {
    broker: null,
    browser: null,

    /** A page in a new window at an address such as `#/tasks`. Options: `user` to be signed in, `url`, and those of `openWindow`. */
    async open(address = '#/', { user, url = it.broker.url, ...options } = {}) {
      const opened = await openWindow(it.browser, url, options);
      windows.push(opened);
      if (user) {
        const answer = await opened.context.request.post(`${url}login`, {
          form: { username: user, password: PASSWORD },
        });
        assert.ok(answer.ok(), await answer.text());
      }
      if (address !== null) await opened.page.goto(url + address);
      return Object.assign(opened.page, { problems: opened.problems });
    },
  };
  before(async () => {
    const broker = folder
      ? startDev(folder, ...settings)
      : users
        ? startBrokerWithUsers(users, ...settings)
        : startBroker(...settings);
    const started = await Promise.allSettled([broker, launch()]);
    [it.broker, it.browser] = started.map(({ value }) => value);
    for (const { reason } of started) if (reason) throw reason;
    await prepare?.(it.broker);
  });
  afterEach(async () => {
    const closing = windows;
    windows = [];
    // A round trip, so that all that the pages have logged is here.
    await Promise.allSettled(closing.map(({ page }) => page.evaluate(() => 0)));
    const problems = closing.flatMap((one) => one.problems);
    await Promise.all(closing.map(({ context }) => context.close()));
    assert.deepEqual(problems, []);
  });
  after(() => Promise.all([it.browser?.close(), it.broker?.stop()]));
  return it;
}

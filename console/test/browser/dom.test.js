// Drawing over an earlier picture has to give the same as drawing anew, whatever was there.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { openBrowser } from '../support/browser.js';
import { serve } from '../support/mock.js';

/** @type {Awaited<ReturnType<typeof serve>>} */
let server;
/** @type {Awaited<ReturnType<typeof openBrowser>>} */
let open;

before(async () => {
  [server, open] = await Promise.all([serve({}), openBrowser()]);
  await open.page.goto(server.url);
});
after(async () => {
  server?.close();
  await open?.browser.close();
});

test('should draw the same over any earlier picture as on an empty page', async () => {
  const wrong = await open.page.evaluate(async () => {
    const { h, render } = await import(/** @type {any} */ ('/console/js/dom.js'));
    let seed = 1;
    const random = (/** @type {number} */ below) => {
      seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
      return (seed >>> 8) % below;
    };
    /** @param {number} depth @returns {any} */
    const tree = (depth) => {
      const keys = [0, 1, 2, 3, 4, 5].filter(() => random(2));
      if (random(2)) keys.reverse();
      if (random(2)) keys.push(keys.shift() ?? 0);
      const children = keys.map((key) => (depth && random(4) ? tree(depth - 1) : [`text ${random(3)}`, null, random(2) ? h('b', { key }, key) : false]));
      return h(['p', 'div', 'span'][random(3)], { class: random(2) ? `c${random(3)}` : undefined, title: random(2) ? 'x' : null, hidden: !random(3), key: random(3) ? undefined : random(9) }, children);
    };
    const serialize = (/** @type {Node} */ node) => new XMLSerializer().serializeToString(node);
    const kept = document.createElement('div');
    for (let round = 1; round <= 120; round++) {
      const from = seed;
      render(kept, tree(3));
      const after = seed;
      seed = from;
      const fresh = document.createElement('div');
      render(fresh, tree(3));
      if (!kept.isEqualNode(fresh) || seed !== after) return `round ${round}: ${serialize(kept)} in place of ${serialize(fresh)}`;
    }
    return '';
  });

  assert.equal(wrong, '');
});

test('should keep focus and what is being typed', async () => {
  const kept = await open.page.evaluate(async () => {
    const { h, render } = await import(/** @type {any} */ ('/console/js/dom.js'));
    const place = document.body.appendChild(document.createElement('div'));
    const view = (/** @type {number} */ count) => h('div', null, count % 2 ? h('em', null, 'new') : null, h('input', { value: 'start' }), count);
    render(place, view(0));
    const input = /** @type {HTMLInputElement} */ (place.querySelector('input'));
    input.focus();
    input.value = 'typed';
    for (let count = 1; count < 5; count++) render(place, view(count));
    return [document.activeElement === input, input.value];
  });

  assert.deepEqual(kept, [true, 'typed']);
});

test('should draw what is as it was once, also where its key comes twice', async () => {
  const drawn = await open.page.evaluate(async () => {
    const { h, render } = await import(/** @type {any} */ ('/console/js/dom.js'));
    const place = document.createElement('div');
    const same = ['a', 'b', 'c'].map((text) => h('p', { key: 'twice' }, text));
    for (let count = 0; count < 4; count++) render(place, h('div', null, h('em', null, count), same));
    return place.textContent;
  });

  assert.equal(drawn, '3abc');
});

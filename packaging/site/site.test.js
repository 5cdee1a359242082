// Tests the parts of the site's build that need no packages. clients/console/test/browser/manual.test.js tests the site.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { problemsOf } from './check.js';
import { licenseTexts } from './licenses.js';
import { destination, slugify } from './markdown.js';
import { sidebars } from './sidebars.js';

const work = mkdtempSync(join(tmpdir(), 'skep-site-'));
after(() => rmSync(work, { recursive: true }));

function folderWith(files) {
  const folder = mkdtempSync(join(work, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const page = (body) => `<nav>Menu</nav><main class="main"><h1 id="title">Title</h1>${body}</main><footer>End</footer>`;
const problemsWith = (html) =>
  problemsOf(folderWith({ 'index.html': page('Text'), 'a/b.html': html, 'a/c.png': '', '404.html': '' }), '/m/');

test('should accept links to pages, anchors, files and other sites', () => {
  const links = ['../', '/m/#title', '#title', './b.html#title', 'c.png', 'https://example.org/a', 'mailto:a@b'];
  assert.deepEqual(problemsWith(page(links.map((link) => `<a href="${link}">Link</a>`).join(''))), []);
});

for (const link of ['d.html', './', '#missing', '../index.html#missing', '/x/index.html', '../../index.html']) {
  test(`should report the dead link ${link}`, () => {
    assert.deepEqual(problemsWith(page(`<a class="a" href="${link}">Link</a>`)), [`a/b.html: dead link ${link}`]);
  });
}

test('should report a missing picture', () => {
  assert.deepEqual(problemsWith(page('Text <img src="d.png" alt="">')), ['a/b.html: dead link d.png']);
});

test('should report a page that is empty or has only a title', () => {
  for (const html of ['<nav>Menu</nav><main class="main"><div><!----></div></main>', page('<p> </p>')])
    assert.deepEqual(problemsWith(html), ['a/b.html: the page has no title, or no text below it']);
});

test('should report a diagram that it cannot draw', () => {
  assert.match(problemsWith(page('<div class="language-mermaid">graph</div>'))[0], /Mermaid/);
});

test('should report a site without pages', () => {
  assert.deepEqual(problemsOf(folderWith({}), '/'), ['index.html: the start page is missing']);
});

test('should name anchors as GitHub does', () => {
  const headings = ['Upgrading to 0.5', '1. Deploy & run', "A job's max_age"];
  assert.deepEqual(headings.map(slugify), ['upgrading-to-05', '1-deploy--run', 'a-jobs-max_age']);
});

test('should lead links to pages, and to copies of other files', () => {
  const site = { sources: folderWith({ 'examples/a.bpmn': '', 'README.md': '' }), base: '/m/' };
  const to = (href) => destination(href, 'model/a.md', site);

  assert.deepEqual(to('../start/README.md#a'), { href: '../start/index.md#a' });
  assert.deepEqual(to('https://example.org/README.md'), { href: 'https://example.org/README.md' });
  assert.deepEqual(to('../../examples/a.bpmn'), { href: '/m/source/examples/a.bpmn', file: 'examples/a.bpmn' });
  assert.deepEqual(to('../../README.md#limits'), { href: '/m/source/README.md', file: 'README.md' });
  assert.equal(to('../../examples'), null);
  assert.throws(() => to('../../examples/b.bpmn'), /b\.bpmn/);
});

test('should list all sections, and the pages of the current one', () => {
  const pages = {
    'index.md': '- [A](a/README.md)\n- [B](b/README.md), [again](a/README.md), [page](a/one.md)',
    'a/index.md':
      'See [this](two.md).\n\n- [`One`](one.md): [B](../b/c.md)\n\n## Group\n\n- [Two](two.md)\n\n## Text\n',
    'b/index.md': '# B',
  };

  const all = sidebars((name) => pages[name]);

  const group = { text: 'Group', items: [{ text: 'Two', link: '/a/two.md' }] };
  assert.deepEqual(Object.keys(all), ['/', '/a/', '/b/']);
  assert.deepEqual(all['/a/'], [
    { text: 'A', link: '/a/', items: [{ text: 'One', link: '/a/one.md' }, group] },
    { text: 'B', link: '/b/', items: [] },
  ]);
});

test('should require an allowed license and its text', () => {
  const licenses = folderWith({
    'allowed.txt': '# GPL-3.0\nMIT | MIT License\n',
    'texts/npm/kept/LICENSE': 'Kept text',
  });
  const textsOf = (name, license, files) => {
    const folder = folderWith({ 'package.json': JSON.stringify({ name, version: '1.0.0', license }), ...files });
    return licenseTexts([folder], licenses);
  };

  assert.match(textsOf('own', 'MIT', { 'LICENSE.txt': 'Own text' }), /own 1\.0\.0 \(MIT\)\n\nOwn text/);
  assert.match(textsOf('kept', 'MIT'), /Kept text/);
  assert.throws(() => textsOf('bare', 'MIT'), /bare has no license text/);
  assert.throws(() => textsOf('other', 'GPL-3.0', { LICENSE: 'Text' }), /other has 'GPL-3\.0'/);
});

test('should not replace a directory that holds something else', () => {
  const folder = folderWith({ 'notes.txt': 'Mine' });

  const { status, stderr } = spawnSync(fileURLToPath(new URL('build', import.meta.url)), [folder]);

  assert.equal(status, 2);
  assert.match(String(stderr), /not an earlier build/);
  assert.ok(existsSync(join(folder, 'notes.txt')));
});

// Reads what the build has put into each file. It needs no browser, but the bundle that browser tests get.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const outputs = JSON.parse(readFileSync(new URL('../../target/outputs.json', import.meta.url), 'utf8'));
const startingAt = (source) => Object.keys(outputs).find((path) => outputs[path].entryPoint === source);

const OF_EDITORS = [
  /^src\/(pages\/)?editor\//,
  /^skep:element-templates$/,
  /(bpmn|dmn)-js\/lib\/Modeler\.js$/,
  /diagram-js\/lib\/features\/(modeling\/Modeling|palette\/Palette)\.js$/,
  /properties-panel|bpmn-js-element-templates|form-js-editor/,
];
const EDITOR_STYLES = /diagram-js\.css$|-font\/|-controls\.css$/;

/** The sources of a script, of its style sheet, and of all that it loads at any time, unless only through `except`. */
function sourcesOf(script, except) {
  const paths = new Set([script, outputs[script].cssBundle ?? script]);
  for (const path of paths)
    for (const next of outputs[path]?.imports ?? []) if (next.path !== except) paths.add(next.path);
  return [...paths].flatMap((path) => Object.keys(outputs[path]?.inputs ?? {}));
}

/** The files that a script needs before it can run, with itself. */
function filesOf(source) {
  const paths = new Set([startingAt(source)]);
  for (const path of paths)
    for (const next of outputs[path].imports) if (next.kind === 'import-statement') paths.add(next.path);
  return [...paths];
}

test('should not divide the code of all pages into many files', () => {
  assert.ok(filesOf('src/main.tsx').length <= 8, filesOf('src/main.tsx').join('\n'));
});

test('should share no library between an editor and a viewer, except for Preact and Inferno', () => {
  const editors = ['bpmn/Bpmn', 'dmn/Dmn', 'form/Form'].flatMap((name) => filesOf(`src/editor/${name}Editor.tsx`));
  const viewers = ['src/diagram/drawing.ts', 'src/pages/decisions/viewer.ts', 'src/form/filling.ts'].flatMap(filesOf);

  const shared = viewers.filter((path) => editors.includes(path)).flatMap((path) => Object.keys(outputs[path].inputs));

  const libraries = shared.flatMap((source) => /^node_modules\/((@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? []);
  assert.deepEqual([...new Set(libraries)].sort(), ['inferno', 'preact']);
});

test('should load the code and the styles of editors only on the editor page', () => {
  const editor = startingAt('src/pages/editor/EditorPage.tsx');
  const others = sourcesOf(startingAt('src/main.tsx'), editor);

  assert.ok(others.includes('src/diagram/drawing.ts') && others.includes('src/styles/base.css'));
  assert.deepEqual(
    others.filter((source) => [...OF_EDITORS, EDITOR_STYLES].some((one) => one.test(source))),
    [],
  );
  // The patterns still name what the editors consist of.
  assert.deepEqual(
    OF_EDITORS.filter((one) => !sourcesOf(editor).some((source) => one.test(source))),
    [],
  );
});

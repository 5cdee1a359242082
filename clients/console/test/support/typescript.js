// Hooks of Node's loader, by which unit tests import the sources as they are.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { transform } from 'esbuild';

export function resolve(specifier, context, next) {
  const ending =
    specifier.startsWith('.') && ['.ts', '.tsx'].find((one) => existsSync(new URL(specifier + one, context.parentURL)));
  return next(specifier + (ending || ''), context);
}

export async function load(url, context, next) {
  if (url.endsWith('.css')) return { format: 'module', source: '', shortCircuit: true };
  const loader = /\.(tsx?)$/.exec(url)?.[1];
  if (!loader) return next(url, context);
  const { code } = await transform(await readFile(new URL(url), 'utf8'), {
    loader,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    target: 'node20',
    sourcefile: url,
  });
  return { format: 'module', source: code, shortCircuit: true };
}

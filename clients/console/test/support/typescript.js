// Hooks of Node's loader, by which unit tests import the sources as they are.
import { existsSync, readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';

export function resolve(specifier, context, next) {
  const ending =
    specifier.startsWith('.') && ['.ts', '.tsx'].find((one) => existsSync(new URL(specifier + one, context.parentURL)));
  return next(specifier + (ending || ''), context);
}

export function load(url, context, next) {
  if (url.endsWith('.css')) return { format: 'module', source: '', shortCircuit: true };
  const loader = /\.(tsx?)$/.exec(url)?.[1];
  if (!loader) return next(url, context);
  const { code } = transformSync(readFileSync(new URL(url), 'utf8'), {
    loader,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    target: 'node26',
    sourcefile: url,
  });
  return { format: 'module', source: code, shortCircuit: true };
}

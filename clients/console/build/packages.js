// The packages of which something is in the bundle, for packaging/licenses/Licenses.java.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { COPIES } from './chunks.js';

/** The text of MIT, and that the watermark stays. These packages only point to their file. */
const BPMN_IO = /^Copyright[^\n]*\s+Permission is hereby granted, free of charge.*bpmn\.io project watermark/s;

/** A line for each, divided by tabs: name, version, licence, and its folder below `home`. */
export function bundledPackages(outputs, home) {
  const folders = outputs
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .flatMap(([path]) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path.replace(COPIES, ''))?.[0] ?? []);
  return [...new Set(folders)].sort().map((folder) => {
    const { name, version, license = '' } = JSON.parse(readFileSync(join(home, folder, 'package.json'), 'utf8'));
    const text = join(home, folder, 'LICENSE');
    const isOfBpmnIo =
      license === 'SEE LICENSE IN LICENSE' && existsSync(text) && BPMN_IO.test(readFileSync(text, 'utf8'));
    return [name, version, isOfBpmnIo ? 'bpmn.io' : license, folder].join('\t');
  });
}

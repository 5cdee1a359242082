// Writes the element templates into the parent folder: node packaging/element-templates/generator/generate.mjs
// When you change a released template, raise its `version`, so that the Modeler offers the update.
// Test the result with `.ci/connectors templates.test.js`, after `mvn package`.
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import agent from './agent.mjs';
import http from './http.mjs';
import jobs from './jobs.mjs';
import messaging from './messaging.mjs';
import webhooks from './webhooks.mjs';

/** JSON with one line for each group and property, which keeps files and diffs short. */
function format(template) {
  const lines = (list) => `[\n${list.map((item) => `    ${JSON.stringify(item)}`).join(',\n')}\n  ]`;
  const member = ([key, value]) => `  "${key}": ${['groups', 'properties'].includes(key) ? lines(value) : JSON.stringify(value)}`;
  return `{\n${Object.entries(template).map(member).join(',\n')}\n}\n`;
}

/** The content of each template by file name. */
export const files = Object.fromEntries(
  [...http, ...messaging, ...webhooks, ...agent, ...jobs].map((one) => [`${one.id.replace('io.skep.', '')}.json`, format(one)]),
);

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const [name, content] of Object.entries(files)) writeFileSync(new URL(`../${name}`, import.meta.url), content);
}

// Fails if the bundle has a button that no test has clicked. Arguments narrow it to sources that begin so: pages/tasks.
import { existsSync, readFileSync } from 'node:fs';

function lines(name) {
  const file = new URL(`../${name}`, import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
}

const clicked = new Set(lines('target/clicked.txt'));
const within = process.argv.slice(2);
const all = lines('target/buttons.txt').filter(
  (place) => !within.length || within.some((one) => place.startsWith(one)),
);
const left = all.filter((place) => !clicked.has(place));
for (const place of left) {
  const [file, line] = place.split(':');
  console.log(`No test clicks src/${place}: ${lines(`src/${file}`)[line - 1]?.trim()}`);
}
console.log(`Tests have clicked ${all.length - left.length} of ${all.length} buttons.`);
process.exit(left.length || !all.length ? 1 : 0);

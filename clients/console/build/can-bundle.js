// Prints `true` if the console is wanted, and this machine has the tools to bundle it.
import { npm } from './npm.js';

const canBundle = !process.env.SKIP_CONSOLE && parseInt(process.versions.node) >= 26 && npm(['--version'], 'ignore');
console.log(String(canBundle));

import { registerHooks } from 'node:module';
import { load, resolve } from './typescript.js';

registerHooks({ resolve, load });

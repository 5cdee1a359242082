// DBOS, which is a library, and its load in one process. Argument: the URL of its database.
import { DBOS } from '@dbos-inc/dbos-sdk';
import { takeOrders } from './load.js';

const run = DBOS.registerWorkflow(
  async (steps, _input) => {
    let taken = 0;
    while (taken < steps) taken = await DBOS.runStep(async () => taken + 1, { name: `step${taken}` });
    return taken;
  },
  { name: 'steps' },
);

// As many connections as the engines have.
DBOS.setConfig({ name: 'peers', systemDatabaseUrl: process.argv[2], systemDatabasePoolSize: 40, logLevel: 'error' });
await DBOS.launch();
await takeOrders(run);

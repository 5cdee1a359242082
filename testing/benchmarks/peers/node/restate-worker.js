// The workflow that Restate calls. Prints its port.
import { createServer } from 'node:http2';
import { createEndpointHandler, workflow } from '@restatedev/restate-sdk';

const steps = workflow({
  name: 'steps',
  handlers: {
    async run(context, { steps }) {
      let taken = 0;
      while (taken < steps) taken = await context.run(`step${taken}`, () => taken + 1);
      return taken;
    },
  },
});

const server = createServer(createEndpointHandler({ services: [steps] }));
server.listen(0, '127.0.0.1', () => console.log(`${server.address().port}`));

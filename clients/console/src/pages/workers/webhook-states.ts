export const WEBHOOK_STATES = { LISTENING: 'Listening', BROKEN: 'Broken', CONTEXT_TAKEN: 'Path in use' };

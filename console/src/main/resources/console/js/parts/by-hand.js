// What an operator does in place of a worker or another system, for a test or in need.
import { post } from '../api.js';
import { act, close, show } from '../app.js';
import { h } from '../dom.js';
import { objectOf } from './variables.js';
import { dialog, field } from './ui.js';

const variables = () => field('Variables', h('textarea', { name: 'variables', class: 'mono', rows: 5, value: '{}', spellcheck: 'false' }), 'A JSON object');

/** @param {HTMLFormElement} form */
const entered = (form) => objectOf(String(new FormData(form).get('variables')));

/** @param {Job} job */
export const completeJob = ({ jobKey, type }) => show(dialog(`Complete the job “${type}”`, [h('p', null, 'The process goes on as if a worker had done it.'), variables()], {
  confirm: 'Complete', onconfirm: async (form) => (await act('Job completed', async () => post(`jobs/${jobKey}/completion`, { variables: entered(form) }))) && close(),
}));

/** @param {MessageSubscription} subscription */
export const sendMessage = ({ messageName: name, correlationKey, tenantId }) => show(dialog(`Send the message “${name}”`, [h('p', null, correlationKey ? `It reaches whoever waits for the key “${correlationKey}”.` : 'It reaches one who waits for it.'), variables()], {
  confirm: 'Send', onconfirm: async (form) => (await act('Message sent', async () => post('messages/publication', { name, correlationKey: correlationKey ?? '', timeToLive: 0, tenantId, variables: entered(form) }))) && close(),
}));

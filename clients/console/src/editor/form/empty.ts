/** A form whose only component is a heading with its name, because a form has no other place for a name. */
export default function emptyForm(id: string, name: string) {
  const form = {
    id,
    type: 'default',
    schemaVersion: 19,
    executionPlatform: 'Camunda Cloud',
    executionPlatformVersion: '8.8.0',
    components: [{ id: `${id}_heading`, type: 'text', text: `## ${name}` }],
  };
  return `${JSON.stringify(form, null, 2)}\n`;
}

// Forms that stand in a BPMN file, as older Modelers wrote them.

const EMBEDDED = 'camunda-forms:bpmn:';

/** The schema that a start event of this process names by `formKey`, if the file has it. */
export function embeddedStartForm(xml: string, processId: string) {
  const file = new DOMParser().parseFromString(xml, 'text/xml');
  const all = (name: string) => [...file.getElementsByTagNameNS('*', name)];
  const keys = all('startEvent')
    .filter((event) => event.parentElement?.id === processId)
    .flatMap((event) => [...event.getElementsByTagNameNS('*', 'formDefinition')])
    .map((definition) => definition.getAttribute('formKey'));
  const form = all('userTaskForm').find(({ id }) => keys.includes(EMBEDDED + id));
  return form?.textContent.trim() || undefined;
}

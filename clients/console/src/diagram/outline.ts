// What a BPMN, DMN or form file defines, and which other files it uses.
import type { Kind } from '../editor/editing';

/** A process, a decision or a form, named by the kind of its file. */
export interface Named {
  kind: Kind;
  id: string;
  /** Empty if it has none. */
  versionTag: string;
}

/** A reference of a process. Its `id` is empty if an expression computes it. */
export interface Use extends Named {
  binding: 'latest' | 'deployment' | 'versionTag';
}

export interface Outline {
  /** The IDs under which it is deployed: of its executable processes, its decision requirements, or its form. */
  ids: string[];
  defines: Named[];
  uses: Use[];
  /** The IDs of the linked resources that must be deployed together with it. */
  attachments: string[];
}

const NOTHING: Outline = { ids: [], defines: [], uses: [], attachments: [] };
const REFERENCES: [kind: Kind, tag: string, attribute: string][] = [
  ['bpmn', 'calledElement', 'processId'],
  ['dmn', 'calledDecision', 'decisionId'],
  ['form', 'formDefinition', 'formId'],
];

const attribute = (element: Element | undefined, name: string) => element?.getAttribute(name) ?? '';
const below = (parent: Document | Element, tag: string) => [...parent.getElementsByTagNameNS('*', tag)];
const named = (kind: Kind) => (element: Element) => ({
  kind,
  id: element.id,
  versionTag: attribute(below(element, 'versionTag')[0], 'value'),
});

function useOf(kind: Kind, element: Element, id: string): Use {
  const type = attribute(element, 'bindingType');
  const binding = type === 'deployment' || type === 'versionTag' ? type : 'latest';
  const versionTag = binding === 'versionTag' ? attribute(element, 'versionTag') : '';
  return { kind, id: id.startsWith('=') ? '' : id, binding, versionTag };
}

function ofForm(text: string): Outline {
  try {
    const { id, versionTag } = JSON.parse(text);
    if (typeof id !== 'string') return NOTHING;
    return { ...NOTHING, ids: [id], defines: [{ kind: 'form', id, versionTag: String(versionTag ?? '') }] };
  } catch {
    return NOTHING;
  }
}

function read(kind: Kind, text: string): Outline {
  if (kind === 'form') return ofForm(text);
  const file = new DOMParser().parseFromString(text, 'application/xml');
  if (kind === 'dmn') {
    const ids = below(file, 'definitions').map((one) => one.id);
    return { ...NOTHING, ids, defines: below(file, 'decision').map(named(kind)) };
  }
  const processes = below(file, 'process').filter((one) => /^(true|1)$/.test(attribute(one, 'isExecutable')));
  const all = (tag: string) => processes.flatMap((one) => below(one, tag));
  return {
    ids: processes.map((one) => one.id),
    defines: processes.map(named(kind)),
    uses: REFERENCES.flatMap(([kind, tag, name]) =>
      all(tag)
        .filter((one) => attribute(one, name))
        .map((one) => useOf(kind, one, attribute(one, name))),
    ),
    attachments: all('linkedResource')
      .filter((one) => attribute(one, 'bindingType') === 'deployment')
      .map((one) => attribute(one, 'resourceId')),
  };
}

const outlines = new WeakMap<object, Outline>();

/** Empty for a file that cannot be parsed. Each object is read once, so its text must not change. */
export function outlineOf(file: { kind: Kind; text: string }) {
  if (!outlines.has(file)) outlines.set(file, read(file.kind, file.text));
  return outlines.get(file)!;
}

/** Whether a reference can mean something in a file. A computed one can mean any file of its kind. */
export const canMean = (use: Named, { defines }: Outline) =>
  defines.some(
    ({ kind, id, versionTag }) =>
      kind === use.kind && (!use.id || id === use.id) && (!use.versionTag || versionTag === use.versionTag),
  );

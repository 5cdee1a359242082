// Relates the findings of a check to the elements of the draft.
import type Modeler from 'bpmn-js/lib/Modeler';
import type { DraftFinding } from '../../api/types';
import { parseModel, propertiesOf, titleOf } from '../../difference/xml';
import type { TemplateCheck } from '../bpmn/template-check';
import { shapeOf } from '../canvas';
import type { Editing } from '../editing';
import type { TablePlace } from './showCell';

/** An `unfinished` element has not been connected or configured yet, which is normal while drawing. */
export type Level = 'error' | 'warning' | 'unfinished';

export interface Entry {
  /** Stays the same in later checks. */
  key: string;
  finding: DraftFinding;
  level: Level;
  /** The name of its element, or another file with the element's ID. Empty if it has neither. */
  title: string;
  /** The shape that shows it. */
  shapeId: string | null;
  /** Only for a finding in a decision table of the draft. */
  cell?: TablePlace;
}

const TEMPLATE_RULE = 'element-template';
const LEVELS: Level[] = ['error', 'warning', 'unfinished'];

/** What the editor writes by itself when an element is drawn. */
const DRAWN =
  /^(name|\w+Ref|default|isExecutable|cancelActivity|isInterrupting|triggeredByEvent)$|\.(message|signal|error|escalation)\.name$|\.propagateAll\w+$/;

/** The most serious first. */
export function entriesOf(findings: DraftFinding[], { kind, draft, modeler }: Editing): Entry[] {
  const file = kind === 'form' ? null : tryToParse(draft.text);
  const entries = [...findings, ...templateFindings(modeler)].map((finding): Entry => {
    const { rule, elementId, message, severity } = finding;
    const key = `${finding.file} ${rule} ${elementId} ${message}`;
    if (finding.file && finding.file !== draft.name)
      return {
        key,
        finding,
        level: severity,
        title: [finding.file, !message.startsWith("Table '") && elementId].filter(Boolean).join(': '),
        shapeId: null,
      };
    const element = file?.getElementById(elementId ?? '') ?? null;
    const owner = element?.closest('decisionTable')?.closest('decision, businessKnowledgeModel');
    // The message names the table or the field, whose ID users do not see.
    if (kind === 'form' || owner) {
      const cell = owner ? { ownerId: owner.id, elementId: element!.id } : undefined;
      const title = owner && !message.startsWith("Table '") ? titleOf(owner) : '';
      return { key, finding, level: severity, title, shapeId: null, cell };
    }
    const shown = (element && modeler && drawnFor(element, modeler)) ?? element;
    const level = kind === 'bpmn' && shown && isUnfinished(finding, shown) ? 'unfinished' : severity;
    return {
      key,
      finding,
      level,
      title: shown ? titleOf(shown) : (elementId ?? ''),
      shapeId: modeler && (shown?.id ?? null),
    };
  });
  return entries.sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
}

function templateFindings(modeler: Modeler | null): DraftFinding[] {
  const found = modeler?.get<TemplateCheck>('templateCheck')() ?? [];
  return found.map((one) => ({
    ...one,
    severity: 'warning',
    rule: TEMPLATE_RULE,
    file: null,
    line: null,
    processId: null,
    path: [],
  }));
}

function tryToParse(text: string) {
  try {
    return parseModel(text);
  } catch {
    // The check reports it.
    return null;
  }
}

/** An event definition, a message or an error has no shape of its own. */
function drawnFor(element: Element, modeler: Modeler): Element | null {
  const user = element.ownerDocument.querySelector(`[${CSS.escape(element.localName)}Ref="${CSS.escape(element.id)}"]`);
  for (const start of [element, user])
    for (let at = start; at; at = at.parentElement) if (at.id && shapeOf(modeler, at.id)) return at;
  return null;
}

function isUnfinished({ rule }: DraftFinding, element: Element) {
  if (rule === TEMPLATE_RULE) return true;
  if (rule === 'unreachable-element')
    return (
      !element.hasAttribute('attachedToRef') &&
      !element.ownerDocument.querySelector(`sequenceFlow[targetRef="${CSS.escape(element.id)}"]`)
    );
  return (
    rule === 'deployment' &&
    [...propertiesOf(element).values()].every(({ place, value }) => !place || !value || DRAWN.test(place))
  );
}

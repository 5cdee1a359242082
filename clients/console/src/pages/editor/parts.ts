// The editors and the panels. Each is loaded when a file that needs it is opened.
import type { ComponentType } from 'preact';
import type { EditorProps, Kind, PanelProps } from '../../editor/editing';
import type { Input } from '../../editor/links/links';

export type Load<Props> = () => Promise<{ default: ComponentType<Props> }>;

export interface EditorPart {
  load: Load<EditorProps>;
  /** Gives the text of a new file. */
  empty: () => Promise<{ default: (id: string, name: string, input?: Input) => string }>;
}

export interface PanelPart {
  name: string;
  /** The kinds of files that have this tab. */
  kinds: Kind[];
  /** Whether the tab exists only in `skep dev`. */
  needsFolder?: boolean;
  load: Load<PanelProps>;
}

export const EDITORS: Record<Kind, EditorPart> = {
  bpmn: { load: () => import('../../editor/bpmn/BpmnEditor'), empty: () => import('../../editor/bpmn/empty') },
  dmn: { load: () => import('../../editor/dmn/DmnEditor'), empty: () => import('../../editor/dmn/empty') },
  form: { load: () => import('../../editor/form/FormEditor'), empty: () => import('../../editor/form/empty') },
};

/** In the order of their tabs. */
export const PANELS: PanelPart[] = [
  { name: 'Problems', kinds: ['bpmn', 'dmn', 'form'], load: () => import('../../editor/problems/ProblemsPanel') },

  { name: 'Run', kinds: ['bpmn', 'dmn'], load: () => import('../../editor/run/RunPanel') },
  { name: 'Tests', kinds: ['bpmn'], load: () => import('../../editor/coverage/CoveragePanel') },
  { name: 'Variables', kinds: ['form'], load: () => import('../../editor/run/SamplePanel') },
  {
    name: 'Tests',
    kinds: ['dmn', 'form'],
    needsFolder: true,
    load: () => import('../../editor/coverage/CoveragePanel'),
  },

  { name: 'Values', kinds: ['bpmn'], load: () => import('../../editor/values/ValuesPanel') },
  { name: 'Changes', kinds: ['bpmn', 'dmn', 'form'], load: () => import('../../editor/changes/ChangesPanel') },
];

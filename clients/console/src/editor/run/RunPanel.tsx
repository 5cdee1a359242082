// The tab Run.
import type { PanelProps } from '../editing';
import { DecisionRun } from './DecisionRun';
import { ProcessRun } from './ProcessRun';
import './run.css';

export default function RunPanel(props: PanelProps) {
  return props.editing.kind === 'dmn' ? <DecisionRun {...props} /> : <ProcessRun {...props} />;
}

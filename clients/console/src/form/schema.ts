// What the console reads of a `.form` file.

/** A field, a container, or the form itself. */
export interface Component {
  type: string;
  subtype?: string;
  id: string;
  key?: string;
  path?: string;
  label?: string;
  description?: string;
  appearance?: { prefixAdorner?: string; suffixAdorner?: string };
  validate?: { required?: boolean; min?: number | string };
  dateLabel?: string;
  timeLabel?: string;
  conditional?: { hide?: string };
  expression?: string;
  valuesKey?: string;
  valuesExpression?: string;
  components?: Component[];
  isRepeating?: boolean;
  disabled?: boolean;
  /** Or an expression. */
  readonly?: boolean | string;
  serializeToString?: boolean;
  decimalDigits?: number;
  increment?: string | number;
  use24h?: boolean;
  /** In minutes. */
  timeInterval?: number;
  timeSerializingFormat?: string;
  disallowPassedDates?: boolean;
  allowAddRemove?: boolean;
  strict?: boolean;
  text?: string;
  content?: string;
  source?: string;
  alt?: string;
  url?: string;
  dataSource?: string;
  maxHeight?: number;
}

export function readSchema(text: string, readOnly: boolean): Component {
  const schema: Component = { type: 'default', components: [], ...JSON.parse(text) };
  if (readOnly) forLooking(schema);
  return schema;
}

/** A day that has passed since it was entered would be marked as wrong, and rows could be removed. */
function forLooking(component: Component) {
  component.disallowPassedDates = false;
  component.allowAddRemove = false;
  component.components?.forEach(forLooking);
}

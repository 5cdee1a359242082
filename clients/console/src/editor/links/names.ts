// IDs and variable names that are derived from what the user calls a thing.
import { idOfName } from '../bpmn/id-of-name';

/** `Prüfe Order 2` as `prufe-order-2`. Empty if the name has no Latin letter. */
export const idFor = (name: string) => idOfName(name, () => false) ?? '';

/** Words that FEEL or a form would not read as a variable. */
const RESERVED =
  /^(true|false|null|if|then|else|for|in|return|some|every|satisfies|and|or|not|between|instance|of|function|constructor|prototype)$/;

/** `Shipping cost`, `shipping-cost` and `shippingCost` as `shippingCost`. Empty if the name has no Latin letter. */
export function variableFor(name: string) {
  const words = idFor(name.replace(/([a-z])([A-Z])/g, '$1 $2'));
  const variable = words.replace(/-(.)/g, (_, first: string) => first.toUpperCase());
  return RESERVED.test(variable) ? `${variable}Value` : variable;
}

const MOST_CHARACTERS = 40;

/** Latin letters that Unicode does not split into a base letter and an accent. */
const SPELLED: Record<string, string> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ı: 'i' };

/**
 * A free ID such as `log-order` or `log-order-2`. Null for a name without Latin letters, because bpmn-js and Desktop
 * Modeler cannot open a file with other letters in an ID.
 */
export function idOfName(name: string, isTaken: (id: string) => boolean) {
  const words = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/[^a-z]/g, (one) => SPELLED[one] ?? one)
    .match(/[a-z0-9]+/g);
  const whole = words?.join('-') ?? '';
  const cut = whole.length > MOST_CHARACTERS ? whole.slice(0, MOST_CHARACTERS + 1).replace(/-[^-]*$|.$/, '') : whole;
  if (!/[a-z]/.test(cut)) return null;
  // An XML name cannot start with a digit.
  const base = cut.replace(/^\d/, '_$&');
  let id = base;
  for (let number = 2; isTaken(id); number++) id = `${base}-${number}`;
  return id;
}

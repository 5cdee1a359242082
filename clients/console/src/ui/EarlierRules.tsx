/** The rules that a new file gets. */
const CURRENT_RULES = '0.6';

export const areEarlier = (rules: string | null | undefined) => Boolean(rules) && rules !== CURRENT_RULES;

/** Names the model rules of a deployed version, unless they are the current ones. */
export function EarlierRules({ rules }: { rules: string | null | undefined }) {
  if (!areEarlier(rules)) return null;
  return (
    <div class="quiet" title="This version keeps the results that it had in that release">
      Rules of {rules}
    </div>
  );
}

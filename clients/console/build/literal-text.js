// An ESLint rule for translated files: text that users read has to come from the catalogue in src/i18n.

const TEXT_ATTRIBUTES = /^(aria-label|alt|confirm|done|hint|label|placeholder|text|title)$/;
const WORD = /\p{L}{2}/u;
/** Identifiers, paths and class names do not start with a capitalized word. */
const PROSE = /^[\s“]*\p{Lu}\p{Ll}+([\s.,:?!…]|$)/u;
const ALLOWED = new Set(['Skep', 'Enter', 'Escape']);

/** Whether the node's value is rendered, as a child or as an attribute that holds text. */
function isShown(node) {
  const { parent } = node;
  switch (parent.type) {
    case 'JSXElement':
    case 'JSXFragment':
      return true;
    case 'JSXAttribute':
      return TEXT_ATTRIBUTES.test(parent.name.name);
    case 'ConditionalExpression':
      return parent.test !== node && isShown(parent);
    case 'JSXExpressionContainer':
    case 'LogicalExpression':
      return isShown(parent);
    default:
      return false;
  }
}

export default {
  meta: { messages: { literal: 'Move “{{text}}” to src/i18n/en.ts and translate it.' } },
  create(context) {
    function check(node, text) {
      if (typeof text !== 'string' || node.parent.type === 'TSLiteralType' || ALLOWED.has(text.trim())) return;
      if (PROSE.test(text) || (WORD.test(text) && isShown(node)))
        context.report({ node, messageId: 'literal', data: { text: text.trim() } });
    }
    return {
      'JSXText, Literal': (node) => check(node, node.value),
      TemplateLiteral: (node) => check(node, node.quasis.map(({ value }) => value.cooked).join(' ')),
    };
  },
};

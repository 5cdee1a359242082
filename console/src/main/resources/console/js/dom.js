// Draws the page from descriptions of elements, and changes only what differs from the last drawing, so that focus, scroll
// positions and what a user is typing stay. Users' text only ever becomes text nodes and attributes.

const SVG = 'http://www.w3.org/2000/svg';
const AS_PROPERTY = new Set(['value', 'checked', 'disabled', 'selected', 'indeterminate', 'open', 'hidden', 'readOnly']);

/** @typedef {Record<string, any>} Props */
/** @typedef {{tag: string, svg: boolean, props: Props, children: VNode[], text: string, key: unknown, node: Node | null}} VNode */
/** @typedef {VNode | string | number | boolean | null | undefined} Leaf */
/** @typedef {Leaf | Child[]} Child */

/**
 * An HTML element. `key` tells siblings apart, `on...` are listeners, `style` is an object, `ref` is called with the new element.
 * @param {string} tag @param {Props | null} [props] @param {...Child} children @returns {VNode}
 */
export const h = (tag, props, ...children) => element(tag, false, props ?? {}, children);

/** An SVG element. @param {string} tag @param {Props | null} [props] @param {...Child} children @returns {VNode} */
export const s = (tag, props, ...children) => element(tag, true, props ?? {}, children);

/** Draws into the container, in place of what was drawn there before. @param {Element} container @param {Child} view */
export function render(container, view) {
  const next = flatten([view], []);
  patchChildren(container, drawn.get(container) ?? [], next);
  drawn.set(container, next);
}

/** @type {WeakMap<Node, VNode[]>} */
const drawn = new WeakMap();

/** @param {string} tag @param {boolean} svg @param {Props} props @param {Child[]} children @returns {VNode} */
function element(tag, svg, props, children) {
  return { tag, svg, props, children: flatten(children, []), text: '', key: props.key, node: null };
}

/** @param {any[]} children @param {VNode[]} into */
function flatten(children, into) {
  for (const child of children) {
    if (Array.isArray(child)) flatten(child, into);
    else if (child === null || child === undefined || typeof child === 'boolean') continue;
    else if (typeof child === 'object') into.push(child);
    else into.push({ tag: '#text', svg: false, props: {}, children: [], text: String(child), key: undefined, node: null });
  }
  return into;
}

/** @param {VNode} vnode @returns {Node} */
function create(vnode) {
  if (vnode.tag === '#text') return (vnode.node = document.createTextNode(vnode.text));
  const node = vnode.svg ? document.createElementNS(SVG, vnode.tag) : document.createElement(vnode.tag);
  vnode.node = node;
  for (const child of vnode.children) node.append(create(child));
  // After the children: a select takes its value only once it has its options.
  for (const name in vnode.props) setProp(node, name, vnode.props[name], undefined);
  vnode.props.ref?.(node);
  return node;
}

/** @param {VNode} old @param {VNode} next */
function patch(old, next) {
  if (old === next) return;
  const node = /** @type {Element} */ (old.node);
  next.node = node;
  if (next.tag === '#text') {
    if (old.text !== next.text) node.textContent = next.text;
    return;
  }
  patchChildren(node, old.children, next.children);
  for (const name in old.props) if (!(name in next.props)) setProp(node, name, undefined, old.props[name]);
  for (const name in next.props) {
    if (next.props[name] !== old.props[name]) setProp(node, name, next.props[name], old.props[name]);
  }
}

/** @param {Node} parent @param {VNode[]} old @param {VNode[]} next */
function patchChildren(parent, old, next) {
  /** @type {Map<unknown, VNode>} */
  const keyed = new Map();
  /** @type {VNode[]} */
  const rest = [];
  for (const child of old) {
    // A key that comes twice tells nothing apart.
    if (child.key === undefined || keyed.has(child.key)) rest.push(child);
    else keyed.set(child.key, child);
  }
  const nodes = next.map((child) => {
    // What is drawn again as it was is found also where its key comes twice.
    const found = child.key === undefined ? rest.find((one) => one.tag === child.tag) : (keyed.get(child.key) ?? rest.find((one) => one === child));
    if (!found || found.tag !== child.tag) return create(child);
    if (keyed.get(found.key) === found) keyed.delete(found.key);
    else rest.splice(rest.indexOf(found), 1);
    patch(found, child);
    return /** @type {Node} */ (child.node);
  });
  for (const left of [...rest, ...keyed.values()]) left.node?.parentNode?.removeChild(left.node);
  nodes.forEach((node, at) => {
    const there = parent.childNodes[at];
    if (there !== node) parent.insertBefore(node, there ?? null);
  });
}

/** @param {any} node @param {string} name @param {any} value @param {any} old */
function setProp(node, name, value, old) {
  if (name === 'key' || name === 'ref') return;
  if (name.startsWith('on')) node[name] = value ?? null;
  else if (name === 'style') setStyle(node, value ?? {}, old ?? {});
  else if (AS_PROPERTY.has(name) && name in node) node[name] = value ?? (name === 'value' ? '' : false);
  else if (value === undefined || value === null || value === false) node.removeAttribute(name);
  else node.setAttribute(name, value === true ? '' : String(value));
}

/** By properties, since the page's security policy refuses style attributes. @param {any} node @param {Props} value @param {Props} old */
function setStyle(node, value, old) {
  for (const name in old) if (!(name in value)) node.style.removeProperty(name);
  for (const name in value) if (value[name] !== old[name]) node.style.setProperty(name, String(value[name]));
}

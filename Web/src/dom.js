export const element = (id) => document.getElementById(id);

/** Creates an element. Children that are strings become text, never markup. */
export function create(tag, properties = {}, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

export const cssColor = (value) => `#${value.toString(16).padStart(6, "0")}`;

export const cssColors = (values) => Object.fromEntries(Object.entries(values).map(([name, value]) => [name, cssColor(value)]));

export const hasOpenDialog = () => document.querySelector("dialog[open]") !== null;

export const focusScreen = () => element("screen").focus({ preventScroll: true });

/** Sets an element's text only if it has changed, which keeps the browser's translation of it. */
export function setText(node, text) {
  if (node.dataset.text === text) return;
  node.dataset.text = text;
  node.textContent = text;
}

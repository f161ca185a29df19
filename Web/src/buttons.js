import { create } from "./dom.js";

/** Shows the module's controls as the buttons in `parent`. Each control has a name, a label and whether it is the primary one. */
export function showButtons(parent, controls, send) {
  // Buttons are reused, so that one that changes under a finger still gets its click.
  while (parent.children.length > controls.length) parent.lastChild.remove();
  controls.forEach(([name, label, isPrimary], position) => {
    const button = parent.children[position] || parent.appendChild(create("button", { dir: "auto" }));
    button.classList.toggle("primary", Boolean(isPrimary));
    if (button.dataset.name !== name) button.dataset.name = name;
    button.onclick = () => send("control", name);
    // The browser may have translated the text.
    if (button.dataset.label === label) return;
    button.dataset.label = label;
    button.textContent = label;
  });
}

/** Keeps a click on a button in `parent` from taking the focus, which would close the on-screen keyboard and capture Enter. */
export function keepFocusOut(parent) {
  parent.addEventListener("mousedown", (event) => {
    if (event.target.closest("button")) event.preventDefault();
  });
}

import { create, element } from "./dom.js";

/** The buttons for a touch screen. The screen supplies most of them, and they change with what it is showing. */
export class TouchBar {
  constructor(send, keyboard) {
    this.send = send;
    this.shown = null;
    element("touch-lessons").onclick = () => send("action", "gallery");
    element("touch-type").onclick = () => keyboard.showField();
    element("touch-menu").onclick = () => element("tools").classList.toggle("shown");
    // A tap must not take the focus, or it would close the keyboard.
    element("touch").addEventListener("mousedown", (event) => event.preventDefault());
    document.addEventListener("click", ({ target }) => {
      if (target.id !== "touch-menu") element("tools").classList.remove("shown");
    });
  }

  /** `controls` has a name, a label and whether it is the primary one for each button. */
  follow(controls) {
    if (this.shown === JSON.stringify(controls)) return;
    this.shown = JSON.stringify(controls);
    // Buttons are reused, so that one that changes under a finger still gets its click.
    const parent = element("controls");
    while (parent.children.length > controls.length) parent.lastChild.remove();
    controls.forEach(([name, label, isPrimary], position) => {
      const button = parent.children[position] || parent.appendChild(create("button"));
      Object.assign(button, { textContent: label, className: isPrimary ? "primary" : "", onclick: () => this.send("control", name) });
    });
  }
}

import { element, focusScreen, hasOpenDialog } from "./dom.js";
import { describePlace } from "./session.js";

const isVisible = (node) => node.getClientRects().length > 0;

/** Returns a keyboard's focus to the button that opened a dialog. After a click it goes to the screen, so that Enter presses no button. */
export class Focus {
  constructor() {
    this.opener = null;
    this.hasDialog = false;
    /** What is open behind the dialog. */
    this.subject = "";
    addEventListener("keydown", ({ target }) => this.note(target), true);
    addEventListener("pointerdown", () => (this.opener = null), true);
    // A screen reader clicks without a key or a pointer.
    addEventListener("click", ({ target, detail }) => {
      if (detail === 0) this.note(target);
    }, true);
    for (const dialog of document.querySelectorAll("dialog")) {
      dialog.addEventListener("close", () => {
        if (!this.restore()) focusScreen();
      });
    }
  }

  note(target) {
    if (this.hasDialog || hasOpenDialog()) return;
    const button = target.closest?.("button");
    this.opener = button ? { button, parent: button.parentElement, name: button.dataset.name } : null;
  }

  follow({ mode, place }) {
    const { kind, name, pageNumber } = describePlace(place);
    const subject = kind === "welcome" || kind === "run" ? "" : `${name} ${pageNumber}`;
    // A dialog that has led elsewhere leaves the keys to the new page.
    if (subject !== this.subject) this.opener = null;
    if (this.hasDialog && mode === "main") this.restore();
    this.subject = subject;
    this.hasDialog = mode !== "main";
  }

  /** Returns whether there was a button to go back to. */
  restore() {
    if (this.opener === null) return false;
    const { button, parent, name } = this.opener;
    // The screen's buttons are made anew after a dialog.
    let target = name ? [...parent.children].find(({ dataset }) => dataset.name === name) : button;
    if (parent === element("tools") && !isVisible(button)) target = element("menu");
    target?.focus({ preventScroll: true });
    return document.activeElement === target;
  }
}

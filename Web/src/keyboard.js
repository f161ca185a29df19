import { element, focusScreen, hasOpenDialog } from "./dom.js";

const NAMED_KEYS = new Set([
  "Enter", "Escape", "Tab", "Backspace", "Delete", "Insert", "ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End", "PageUp",
  "PageDown",
]);
/** The keys that the search field leaves to its list, and those that move the timeline while it has the focus. */
const LIST_KEYS = new Set(["Enter", "Escape", "ArrowUp", "ArrowDown"]);
const SLIDER_KEYS = /^(Arrow|Page|Home|End)/;
const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);
/** Safari ends a composition before it reports the key that did so. Only this code shows that the input method has used the key. */
const INPUT_METHOD_KEY_CODE = 229;

/** The name of the key for the module, or null if the key belongs to the browser. */
function keyName(event) {
  if (event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE || event.metaKey) return null;
  if ([...event.key].length === 1) {
    // Many layouts type characters such as | and [ with AltGr or Option.
    const isTyped = event.getModifierState("AltGraph") || (event.altKey && event.ctrlKey !== IS_APPLE);
    return isTyped || !(event.ctrlKey || event.altKey) ? event.key : null;
  }
  if (!NAMED_KEYS.has(event.key) || event.ctrlKey || event.altKey) return null;
  if (event.shiftKey && event.key === "Tab") return "BackTab";
  // Shift-Insert pastes, and Shift with an arrow extends the selection.
  return event.shiftKey && /^(Insert|Arrow)/.test(event.key) ? null : event.key;
}

/** Delivers keys and pasted text. A text field receives what input methods, dead keys and on-screen keyboards produce. */
export class Keyboard {
  constructor(engine, send) {
    this.engine = engine;
    this.send = send;
    this.field = element("typing");
    /** The part of the field's text that the screen has received. */
    this.sent = [];
    this.mode = "main";
    this.isLeaving = false;
    this.leavesTabToBrowser = true;
    document.addEventListener("keydown", (event) => this.press(event));
    document.addEventListener("paste", (event) => {
      if (hasOpenDialog() || event.target === element("search")) return;
      event.preventDefault();
      send("paste", event.clipboardData.getData("text/plain"));
    });
    this.field.addEventListener("input", () => this.sendEdit());
    this.field.addEventListener("blur", () => {
      this.clearField();
      this.field.classList.remove("shown");
    });
  }

  press(event) {
    const name = keyName(event);
    if (name === null || hasOpenDialog()) return;
    if (event.target === element("search") && !LIST_KEYS.has(name)) return;
    if (event.target === element("time") && SLIDER_KEYS.test(name)) return;
    const isTab = event.key === "Tab";
    // The panes use Tab themselves. There, Esc and then Tab moves the focus, so that the keyboard is never trapped.
    const wasLeaving = this.isLeaving;
    this.isLeaving = name === "Escape" && this.mode === "main";
    if (isTab && (wasLeaving || this.leavesTabToBrowser)) return;
    // The arrows scroll a text while it has the focus.
    const isScrolling = isTab || name === "ArrowUp" || name === "ArrowDown";
    if (isScrolling && event.target.matches("#story, #sheet-lines, #play")) return;
    if (event.target.matches("button, a")) {
      if (isTab || name === "Enter" || name === " ") return;
      focusScreen();
    }
    if (event.target === this.field) {
      if (!NAMED_KEYS.has(event.key) || (name === "Backspace" && this.field.value !== "")) return;
      this.clearField();
    }
    event.preventDefault();
    // A key that is held down must not run ahead of the screen.
    if (!event.repeat || this.engine.queue.length === 0) this.send("key", name);
  }

  /** Turns a change to the field into backspaces and characters. On-screen keyboards report no keys, and rewrite whole words. */
  sendEdit() {
    const text = [...this.field.value];
    let same = 0;
    while (same < this.sent.length && this.sent[same] === text[same]) same++;
    for (let count = same; count < this.sent.length; count++) this.send("key", "Backspace");
    if (same < text.length) this.send("type", text.slice(same).join(""));
    this.sent = text;
  }

  clearField() {
    this.field.value = "";
    this.sent = [];
  }

  /** Shows the field. On a touch screen this opens the keyboard, but only when it is called during a tap. */
  showField() {
    if (!element("search").hidden) {
      element("search").focus();
      return;
    }
    this.field.classList.add("shown");
    this.field.focus();
  }

  follow({ mode, layout }, hasSheet) {
    // A prompt and the dialogs in cells use Tab on a stage too.
    this.leavesTabToBrowser = layout !== "panes" && (mode === "main" || hasSheet);
    const hasEnded = this.mode === "typing" && mode !== "typing";
    const hasBegun = this.mode !== "typing" && mode === "typing";
    this.mode = mode;
    if (hasEnded && document.activeElement === this.field) focusScreen();
    // On a touch screen, the keyboard would cover the prompt and its suggested answer, so it opens only on request.
    const hasField = hasOpenDialog() || document.activeElement === element("search");
    if (hasBegun && !hasField && !matchMedia("(pointer: coarse)").matches) this.field.focus({ preventScroll: true });
  }
}

import { keepFocusOut, showButtons } from "./buttons.js";
import { element, setText } from "./dom.js";

const SEARCH_KEY = "/";

/** The buttons that stand in for keys. The screen supplies most of them, and they change with what it is showing. */
export class ControlBar {
  constructor(send, keyboard) {
    this.send = send;
    element("slower").onclick = () => send("action", "slower");
    element("faster").onclick = () => send("action", "faster");
    element("type").onclick = () => keyboard.showField();
    element("controls").addEventListener("click", ({ target }) => {
      if (target.dataset.name === SEARCH_KEY && matchMedia("(pointer: coarse)").matches) keyboard.showField();
    });
    keepFocusOut(element("bar"));
  }

  follow({ controls, mode, speed }) {
    showButtons(element("controls"), controls, this.send);
    setText(element("speed-value"), speed);
    if (element("bar").dataset.mode !== mode) element("bar").dataset.mode = mode;
  }
}

import { element } from "./dom.js";

/** The shortest time between announcements while the screen plays, so that a screen reader can keep up. */
const PLAYING_MILLISECONDS = 1500;
const PAUSED_MILLISECONDS = 100;

const words = (text) => text.replace(/[\u2500-\u25ff]/g, " ").replace(/\s+/g, " ").trim();

/** Tells screen readers what just happened, what is selected, or what a dialog shows. */
export class Announcer {
  constructor() {
    this.text = "";
    this.spoken = "";
    this.selection = "";
    this.timer = null;
    this.mode = "main";
  }

  follow(frame) {
    // A prompt is read once. After that, the screen reader echoes the typing itself.
    const text = frame.mode === "typing" && this.mode === "typing" ? "" : words(frame.spoken);
    this.mode = frame.mode;
    const isNews = text !== "" && text !== this.spoken;
    const isNewSelection = frame.selection !== "" && frame.selection !== this.selection && frame.mode === "main";
    this.selection = frame.selection;
    if (!isNews && !isNewSelection) return;
    this.spoken = text;
    this.text = [isNews && text, isNewSelection && frame.selection].filter(Boolean).join(" ");
    if (this.timer !== null && frame.wake !== null) return;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = null;
      element("spoken").textContent = this.text;
    }, frame.wake === null ? PAUSED_MILLISECONDS : PLAYING_MILLISECONDS);
  }
}

// The stage's timeline. Sources/Apps/WebScreen/TimelineEncoder.swift describes the data.
import { create, element, focusScreen } from "./dom.js";

export class Timeline {
  constructor(engine, send) {
    this.engine = engine;
    this.slider = element("time");
    this.isHeld = false;
    this.slider.oninput = () => this.seek();
    this.slider.onpointerdown = () => {
      this.isHeld = true;
      // This pauses the run, which would otherwise grow under the finger.
      this.seek();
    };
    for (const name of ["pointerup", "pointercancel"]) addEventListener(name, () => this.release());
    element("undo").onclick = () => send("control", "undo");
    element("start-over").onclick = () => send("control", "startOver");
  }

  seek() {
    this.engine.sendLatest("seek", "seek", this.slider.value);
  }

  release() {
    if (this.isHeld) focusScreen();
    this.isHeld = false;
  }

  follow({ timeline }, inks) {
    element("timeline").hidden = timeline === null;
    if (timeline === null) return;
    const { first, last, cursor, milestones } = timeline;
    this.slider.min = first;
    this.slider.max = last;
    if (!this.isHeld && this.engine.queue.length === 0) this.slider.value = cursor;
    this.slider.setAttribute("aria-valuetext", `event ${cursor} of ${last}`);
    if (!milestones) return;
    element("milestones").replaceChildren(...milestones.map(([event, ink]) => {
      const mark = create("i");
      mark.style.left = `${100 * (event - first) / (last - first)}%`;
      mark.style.background = inks[ink];
      return mark;
    }));
  }
}

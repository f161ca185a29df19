// Plays the film that Web/film.js has recorded.
import { unpacked } from "./compressed.js";
import { cssColors, element } from "./dom.js";
import { paintFrame, readPoster } from "./film-frame.js";
import { ScenePainter } from "./painter/painter.js";

const PAINT_MILLISECONDS = 40;
/** The first picture stands still until this long after the page was opened, so that the film does not slow the module's start. */
const START_MILLISECONDS = 700;
/** The film stops after this long without a sign of the visitor, so that a forgotten tab costs nothing. */
const UNATTENDED_MILLISECONDS = 60000;

const arrowsOf = ({ pictures }) => pictures.flatMap(({ arrows = [] }) => arrows);

/** The pictures of a frame, with its arrows moved by `part` of the way to their places in the next one. */
function picturesBetween(frame, next, part) {
  const later = arrowsOf(next);
  const moved = (arrow) => {
    const { share } = later.find(({ target }) => target === arrow.target) ?? arrow;
    return { ...arrow, share: arrow.share + (share - arrow.share) * part };
  };
  return frame.pictures.map((picture) => (picture.arrows ? { ...picture, arrows: picture.arrows.map(moved) } : picture));
}

export class Film {
  /** `isLight` and `isStill` are the media queries for the system's preferences. */
  constructor(isLight, isStill) {
    Object.assign(this, { isLight, isStill, isShown: false, isPaused: isStill.matches, timer: null, frames: null, inks: null });
    this.poster = readPoster();
    this.root = element("film");
    this.painter = new ScenePainter(this.root);
    /** The position in the film, in frames. */
    this.position = this.poster.stillPosition;
    element("film-pause").onclick = () => this.pause(!this.isPaused);
    isStill.addEventListener("change", () => this.pause(isStill.matches));
    for (const name of ["pointermove", "pointerdown", "keydown", "visibilitychange"]) document.addEventListener(name, () => this.attend());
    new ResizeObserver(() => this.paint()).observe(this.root.parentNode);
  }

  async load() {
    await new Promise((resolve) => setTimeout(resolve, START_MILLISECONDS - performance.now()));
    this.frames = await new Response(unpacked(element("film-data").textContent)).json();
    this.pause(this.isPaused);
  }

  show(isShown) {
    if (isShown === this.isShown) return;
    this.isShown = isShown;
    // A browser that cannot unpack the film cannot start the module either, and is told so.
    if (isShown && !this.loading) this.loading = this.load().catch(() => {});
    this.attend();
    this.paint();
  }

  /** Takes the colours of the user's theme, once the module has named them. */
  follow(inks) {
    if (inks === this.inks) return;
    this.inks = inks;
    if (this.timer === null) this.paint();
  }

  pause(isPaused) {
    this.isPaused = isPaused;
    element("film-pause").textContent = isPaused ? "Resume the film" : "Pause the film";
    this.attend();
    this.paint();
  }

  /** Notes that the visitor is there, and runs the clock only if there is something to watch. */
  attend() {
    this.attendedAt = performance.now();
    const isWanted = this.isShown && this.frames !== null && !this.isPaused && !document.hidden;
    if (!isWanted) this.stop();
    if (!isWanted || this.timer !== null) return;
    this.paintedAt = this.attendedAt;
    this.timer = setInterval(() => this.advance(), PAINT_MILLISECONDS);
  }

  stop() {
    clearInterval(this.timer);
    this.timer = null;
  }

  advance() {
    const now = performance.now();
    const { frameMilliseconds, stillPosition } = this.poster;
    // After a stall, the film goes on where it was.
    this.position = (this.position + Math.min((now - this.paintedAt) / frameMilliseconds, 1)) % this.frames.length;
    this.paintedAt = now;
    if (now - this.attendedAt > UNATTENDED_MILLISECONDS) {
      this.position = stillPosition;
      this.stop();
    }
    this.paint();
  }

  paint() {
    if (!this.isShown) return;
    const { inks, still } = this.poster;
    const number = Math.floor(this.position);
    const frame = this.frames?.[number] ?? still;
    const pictures = picturesBetween(frame, this.frames?.[number + 1] ?? frame, this.position - number);
    this.painter.inks = this.inks ?? cssColors(this.isLight.matches ? inks.light : inks.dark);
    paintFrame(this.painter, { pictures, caption: frame.caption });
  }
}

import { describe } from "./description.js";
import { element, setText } from "./dom.js";
import { ScenePainter } from "./painter/painter.js";

/** The film's first picture and its colours. They are not compressed, because unpacking waits for the browser to read the whole page. */
export const readPoster = () => JSON.parse(element("film-poster").textContent);

export function paintFrame(painter, { pictures, caption }) {
  const { width, height } = painter.root.getBoundingClientRect();
  if (width === 0) return;
  const box = { x: 0, y: 0, width, height };
  painter.paint([{ box, pictures, size: ScenePainter.textSize(box) }]);
  painter.root.setAttribute("aria-label", describe(pictures));
  setText(element("film-caption"), caption);
}

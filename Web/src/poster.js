// Paints the film's first picture. This is a small script of its own, so that the browser can show the picture before the rest starts.
import { cssColors, element } from "./dom.js";
import { paintFrame, readPoster } from "./film-frame.js";
import { ScenePainter } from "./painter/painter.js";

if (location.hash === "") {
  element("without-script").hidden = true;
  const { inks, still } = readPoster();
  const painter = new ScenePainter(element("film"));
  painter.inks = cssColors(matchMedia("(prefers-color-scheme: light)").matches ? inks.light : inks.dark);
  paintFrame(painter, still);
}

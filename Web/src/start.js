// The page's first script. It starts the module and paints the film's first picture, because the rest of the page is slow to set up.
import "./original.js";
import { cssColors, element } from "./dom.js";
import { paintFrame, readPoster } from "./film-frame.js";
import { ScenePainter } from "./painter/painter.js";
import { prepareWorker } from "./workers.js";

/** The film must not stand still while a slow network delivers the module. */
const WAIT_MILLISECONDS_MAX = 300;

/** Only the first call has an effect. */
const startMain = () => import("./main.js");

function paintPoster() {
  const { inks, still } = readPoster();
  const painter = new ScenePainter(element("film"));
  painter.inks = cssColors(matchMedia("(prefers-color-scheme: light)").matches ? inks.light : inks.dark);
  paintFrame(painter, still);
}

element("without-script").remove();
prepareWorker();

const hasCourse = JSON.parse(element("course").textContent).files.length > 0;
if (location.hash === "" && !hasCourse) {
  paintPoster();
  // The rest waits until the picture is painted and the worker has the module.
  document.addEventListener("DOMContentLoaded", () => requestAnimationFrame(() => setTimeout(startMain)));
  setTimeout(startMain, WAIT_MILLISECONDS_MAX);
} else {
  startMain();
}

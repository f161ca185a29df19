// The page's first script. It starts the module and paints the film's first picture, because the rest of the page is slow to set up.
import "./original.js";
import { cssColors, element } from "./dom.js";
import { paintFrame, readPoster } from "./film-frame.js";
import { ScenePainter } from "./painter/painter.js";
import { prepareWorker } from "./workers.js";

/** A browser does not paint a hidden page, so the wait for that needs a limit. */
const PAINT_WAIT_MILLISECONDS = 200;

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
  // The second animation frame begins once the picture has been painted.
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(startMain)));
  setTimeout(startMain, PAINT_WAIT_MILLISECONDS);
} else {
  startMain();
}

import { element } from "./dom.js";

/** What the pointer does in an area. The values are those of PointerArea.Use. */
const [INERT, CLICKABLE, DRAGGABLE] = [0, 1, 2];
/** How far a finger or the wheel must travel to scroll by one row, in CSS pixels. */
const SWIPE_PIXELS = 22;
const WHEEL_PIXELS = 50;
/** How far a tap may miss its target, in CSS pixels. A row is much smaller than a finger. */
const TAP_PIXELS = 14;

/** The name of the painted thing at a point, if there is one. */
function paintedAt({ clientX, clientY }) {
  const node = document.elementFromPoint(clientX, clientY)?.closest("#scene [data-target]");
  return node ? node.dataset.target : null;
}

/** Keeps the wheel from scrolling the page that embeds this one, once nothing here can scroll any further. */
function keepWheelInFrame(event) {
  const canScroll = (node) => {
    if (!node.scrollHeight || !/auto|scroll/.test(getComputedStyle(node).overflowY)) return false;
    return event.deltaY < 0 ? node.scrollTop > 0 : node.scrollTop + node.clientHeight < node.scrollHeight - 1;
  };
  const isVertical = Math.abs(event.deltaY) >= Math.abs(event.deltaX);
  if (isVertical && !event.ctrlKey && !event.composedPath().some(canScroll)) event.preventDefault();
}

/** Delivers clicks, drags, swipes and the wheel. A drag selects text, except on the timeline. */
export class Pointer {
  constructor(display, engine, send) {
    this.display = display;
    this.send = send;
    this.areas = [];
    this.isDragging = false;
    this.isSwiping = false;
    this.touchY = null;
    this.distance = 0;
    this.engine = engine;
    const screen = element("screen");
    screen.addEventListener("pointerdown", (event) => this.down(event));
    screen.addEventListener("pointermove", (event) => this.move(event));
    for (const name of ["pointerup", "pointercancel"]) screen.addEventListener(name, (event) => this.up(event));
    screen.addEventListener("mousedown", (event) => {
      // Quick clicks on a control must not select its label.
      if (this.isDragging || (event.detail > 1 && this.useAt(event) === CLICKABLE)) event.preventDefault();
    });
    screen.addEventListener("wheel", (event) => this.turnWheel(event), { passive: true });
    if (window !== window.top) addEventListener("wheel", keepWheelInFrame, { passive: false });
  }

  useAt(event) {
    if (paintedAt(event)) return CLICKABLE;
    const [column, row] = this.display.cellAt(event);
    const area = this.areas.findLast(([x, y, width, height]) => column >= x && column < x + width && row >= y && row < y + height);
    return area ? area[4] : INERT;
  }

  /** The point of a tap, moved to the nearest clickable area if it just missed one. */
  aim(event) {
    if (event.pointerType === "mouse") return event;
    const points = [0, TAP_PIXELS / 2, TAP_PIXELS].flatMap((reach) => [[0, -reach], [0, reach], [-reach, 0], [reach, 0]])
      .map(([right, down]) => ({ clientX: event.clientX + right, clientY: event.clientY + down }));
    return points.find(paintedAt) || points.find((point) => this.useAt(point) === CLICKABLE) || event;
  }

  down(event) {
    if (event.button !== 0) return;
    // A second finger means a pinch.
    this.start = event.isPrimary ? event : null;
    if (!event.isPrimary) return;
    this.isSwiping = false;
    this.distance = 0;
    this.touchY = event.clientY;
    this.isDragging = this.useAt(event) === DRAGGABLE;
    // The rows under a finger are replaced as it moves, so the screen itself must receive the events.
    if (this.isDragging || event.pointerType !== "mouse") element("screen").setPointerCapture(event.pointerId);
    if (this.isDragging) this.send("mouse", "press", ...this.display.cellAt(event));
  }

  move(event) {
    if (this.isDragging) {
      this.engine.sendLatest("drag", "mouse", "drag", ...this.display.cellAt(event));
    } else if (event.pointerType === "mouse") {
      element("screen").style.cursor = ["auto", "pointer", "ew-resize"][this.useAt(event)];
    } else if (this.start) {
      if (this.scroll(this.touchY - event.clientY, SWIPE_PIXELS, this.start)) this.isSwiping = true;
      this.touchY = event.clientY;
    }
  }

  up(event) {
    const { start, isDragging } = this;
    this.start = null;
    this.isDragging = false;
    if (isDragging) {
      this.send("mouse", "release", ...this.display.cellAt(event));
      return;
    }
    if (!start || event.type === "pointercancel" || this.isSwiping) return;
    const hasMoved = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY) > 4;
    if (hasMoved && !getSelection().isCollapsed) return;
    const point = this.aim(start);
    const painted = paintedAt(point);
    if (painted) this.send("pick", painted);
    else for (const action of ["press", "release"]) this.send("mouse", action, ...this.display.cellAt(point));
  }

  turnWheel(event) {
    // With Ctrl, the wheel zooms.
    if (event.ctrlKey) return;
    // One notch of a wheel is one row, however many pixels the browser makes of it.
    const pixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? event.deltaY : event.deltaY * WHEEL_PIXELS;
    this.scroll(Math.max(-WHEEL_PIXELS, Math.min(pixels, WHEEL_PIXELS)), WHEEL_PIXELS, event);
  }

  /** Adds to the distance travelled, and returns whether that scrolled. */
  scroll(pixels, pixelsPerRow, event) {
    this.distance = pixels * this.distance < 0 ? pixels : this.distance + pixels;
    const rows = Math.trunc(this.distance / pixelsPerRow);
    this.distance -= rows * pixelsPerRow;
    for (let row = 0; row < Math.abs(rows); row++) this.send("mouse", rows > 0 ? "wheelDown" : "wheelUp", ...this.display.cellAt(event));
    return rows !== 0;
  }
}

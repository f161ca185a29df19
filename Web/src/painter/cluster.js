// Paints the scene of Sources/Screen/Pictures/Scene/ClusterScene.swift.
import { between, centred, fitting, fittingSize, layer, measure, middle, shape, TEXT_SIZE_MIN, wrapped } from "./pen.js";
import { firstCrossing, Ring } from "./ring.js";

/** An arrow at rest has come about this far. A label that does not fit on such a shaft goes beside it. */
const RESTING_SHARE = 0.6;
/** The steps along its link by which a label gives way to others while the picture is still. */
const LABEL_SHIFTS = [-0.08, 0.08, -0.16, 0.16, -0.24, 0.24, -0.32, 0.32];
/** With more arrows than these, the labels get shorter and then shortest. */
const CROWDS = [5, 10];
/** The least radius of a node with three lines of text, in CSS pixels. */
const THREE_LINES_RADIUS = 26;
const FADED_OPACITY = 0.45;
/** An arrow reaches its target only once the message is delivered. */
const IN_FLIGHT_SHARE_MAX = 0.85;

const isBright = (arrow) => Boolean(arrow.isPointedAt || arrow.isSelected);

class ClusterPicture {
  constructor(scene, box, pen) {
    this.scene = scene;
    this.titleBox = { ...box, height: scene.title ? pen.small * 1.3 : 0 };
    this.box = { ...box, y: box.y + this.titleBox.height, height: box.height - this.titleBox.height };
    this.pen = pen;
    this.footer = this.footerLines();
    const bounds = { ...this.box, height: this.box.height - this.footer.length * pen.size * 1.3 };
    this.ring = new Ring(scene.ring, { ...bounds, y: bounds.y + 3, height: bounds.height - 6 }, bounds, pen.size);
    const largest = scene.sides.reduce((one, other) => (other.nodes.length >= one.nodes.length ? other : one), { nodes: [] });
    for (const side of scene.sides) if (side !== largest) this.ring.enclose(side.nodes);
  }

  /** A readout keeps its line while it is empty, so that the nodes stay in their places. */
  footerLines() {
    const { scene, pen, box } = this;
    const lines = (scene.readouts || []).flatMap((text) => {
      const size = fittingSize(text, pen.size, box.width);
      return wrapped(text, size, box.width + 1).map((line) => ({ line, size, ink: "milestone", isBold: true }));
    });
    if (scene.hasFootnote) lines.push({ line: fitting([scene.footnote || ""], pen.small, box.width), size: pen.small, ink: "dim" });
    return lines;
  }

  paint() {
    // Labels take their places in this order.
    const words = [this.heading(), this.scene.nodes.map((node) => this.labelsOf(node)), this.scene.sides.map((side) => this.caption(side))];
    const links = this.scene.links.map((link) => this.link(link));
    const arrows = [...this.scene.arrows].sort((one, other) => isBright(other) - isBright(one)).map((arrow) => this.arrow(arrow));
    return [
      layer({}, this.ring.walls.map((wall) => this.wall(wall)), links), layer({}, arrows.map(({ line }) => line)),
      layer({}, this.scene.nodes.map((node) => this.node(node))), layer({}, this.title(), words, this.footerShapes()),
      layer({}, arrows.map(({ label }) => label)),
    ];
  }

  /** A title has a line of its own, which the caption shares if it fits. */
  title() {
    const { scene, pen, titleBox } = this;
    if (!scene.title) return [];
    const look = { size: pen.small, anchor: "start", isBold: true };
    const { y } = middle(titleBox);
    const offset = measure(scene.title, pen.small) + pen.small;
    const hasCaption = scene.caption && offset + measure(scene.caption, pen.small) <= titleBox.width;
    return [
      pen.text(scene.title, { x: titleBox.x, y }, { ...look, ink: "title" }),
      hasCaption && pen.text(scene.caption, { x: titleBox.x + offset, y }, { ...look, ink: "dim" }),
    ];
  }

  heading() {
    const { scene, pen, box, ring } = this;
    const lines = [[!scene.title && scene.caption, "dim"], [scene.warning, "error"], [scene.note, "milestone"]];
    const width = box.width / 2 - ring.reach;
    const parts = lines.filter(([text]) => text).flatMap(([text, ink]) => wrapped(text, pen.small, width).map((line) => [line, ink]));
    const lineHeight = pen.small * 1.3;
    const block = { width: Math.max(0, ...parts.map(([text]) => measure(text, pen.small))), height: parts.length * lineHeight };
    // The corner may be taken by a node.
    const central = centred(ring.centre, block.width, block.height);
    const choices = [{ ...box, ...block }, { ...central, y: box.y }, central];
    const place = ring.leastCrowded(choices);
    ring.taken.push(place);
    return parts.map(([text, ink], row) =>
      pen.text(text, { x: place.x, y: place.y + (row + 0.5) * lineHeight }, { size: pen.small, ink, anchor: "start", isBold: true }));
  }

  footerShapes() {
    const { box, pen, footer } = this;
    return footer.map(({ line, ...look }, row) =>
      pen.text(line, { x: middle(box).x, y: box.y + box.height - (footer.length - row - 0.5) * pen.size * 1.3 }, look));
  }

  wall(points) {
    const attributes = { fill: "none", stroke: this.pen.colour("link-cut"), "stroke-width": this.pen.size / 3.5 };
    const line = points.map(({ x, y }) => `${x},${y}`).join(" ");
    return shape("polyline", { ...attributes, points: line, "stroke-linejoin": "round", "stroke-linecap": "round" });
  }

  caption(side) {
    const { pen } = this;
    const place = this.ring.placeBeside(side.nodes, measure(side.text, pen.small) + pen.small, pen.small * 1.6);
    const look = { shape: "filled", ink: side.ink };
    return [pen.box(place, look), pen.text(side.text, middle(place), { size: pen.small, ink: "ground", isBold: true })];
  }

  node(node) {
    const { pen, ring: { radius, reach } } = this;
    const { x, y } = this.ring.places.get(node.id);
    const ink = node.shape === "faint" ? "text" : pen.inkOn(node);
    const edge = node.shape === "faint" ? { stroke: pen.colour("dim"), "stroke-width": 1.25 } : {};
    const lines = this.linesOf(node);
    const offsets = lines.length === 3 ? [-0.4, 0.12, 0.54] : [-0.24, 0.32];
    const texts = lines.map(([text, size, isBold], row) => {
      const fitted = fittingSize(text, Math.max(size, TEXT_SIZE_MIN), radius * (row === 0 ? 1.6 : 1.8));
      return pen.text(text, { x, y: y + offsets[row] * radius }, { size: fitted, ink, isBold });
    });
    const hasHalo = node.isPointedAt || pen.marked.includes(node.id);
    const halo = { cx: x, cy: y, r: reach + 1, fill: "none", stroke: pen.colour("title") };
    return layer(
      { "data-target": node.target }, shape("circle", { cx: x, cy: y, r: radius, ...pen.surface(node), ...edge }),
      node.timer && this.timer(node.timer, x, y), hasHalo && shape("circle", { ...halo, "stroke-width": 3 }),
      node.isSelected && !hasHalo && shape("circle", { ...halo, "stroke-width": 2, "stroke-dasharray": "2 5" }), texts);
  }

  /** The text in a node, with the size of each line and whether it is bold. */
  linesOf({ name, role, term }) {
    const { pen, ring: { radius } } = this;
    const fitsRole = measure(role, TEXT_SIZE_MIN) * 0.9 <= radius * 2;
    const roleLines = (fitsRole ? [role] : role.replace("-", "- ").split(" ")).map((text) => [text, radius * 0.36, false]);
    const hasTermLine = term && radius >= Math.max(pen.size * 1.9, THREE_LINES_RADIUS) && roleLines.length === 1;
    if (hasTermLine) return [[name, radius * 0.56, true], ...roleLines, [`term ${term}`, radius * 0.34, false]];
    return [[term ? `${name} t${term}` : name, radius * 0.56, true], ...roleLines.slice(0, 2)];
  }

  /** A ring that shrinks as the timer runs down. */
  timer([left, scale], x, y) {
    const { pen, ring: { radius, reach } } = this;
    const r = (radius + reach) / 2;
    const length = 2 * Math.PI * r;
    return shape("circle", {
      cx: x, cy: y, r, fill: "none", stroke: pen.colour(4 * left <= scale ? "candidate" : "dim"), "stroke-width": (reach - radius) * 0.6,
      "stroke-dasharray": `${(length * left) / scale} ${length}`, transform: `rotate(-90 ${x} ${y})`,
    });
  }

  labelsOf(node) {
    const { pen, ring } = this;
    const beside = (text, sample, ink) => {
      const place = ring.placeBeside([node.id], measure(sample, pen.small) * 0.92, pen.small * 1.2);
      return pen.text(text, middle(place), { size: pen.small, ink });
    };
    const timer = node.timer && `timer ${node.timer[0]}`;
    const site = node.site && beside(node.site, node.site, "text");
    return [site, node.client && this.client(node), timer && beside(timer, "timer 00", "dim")];
  }

  client({ id, client }) {
    const { pen, ring } = this;
    const size = pen.small;
    const width = Math.max(measure(client.text, size), measure("answered ✓", size)) + size;
    const place = ring.placeBeside([id], width, size * 2.9, size * 0.8);
    // A client matters as much as a node.
    ring.nodeBoxes.push(place);
    const { x, y } = middle(place);
    const node = ring.places.get(id);
    const start = between(node, { x, y }, ring.radius / Math.hypot(x - node.x, y - node.y));
    return [
      pen.line(start, { x, y }, client.ink, 1.5, { "stroke-dasharray": "3 3" }), pen.box(place, client),
      pen.text(client.text, { x, y: y - size * 0.6 }, { size, ink: "ground", isBold: true }),
      pen.text(client.state, { x, y: y + size * 0.6 }, { size, ink: "ground" }),
    ];
  }

  /** The line from one node's edge to another's. It keeps to the right, so that the opposite direction has a lane of its own. */
  lane([sender, receiver], offset) {
    const from = this.ring.places.get(sender);
    const to = this.ring.places.get(receiver);
    if (!from || !to) return null;
    const distance = Math.hypot(to.x - from.x, to.y - from.y);
    if (distance === 0) return null;
    const way = { x: (to.x - from.x) / distance, y: (to.y - from.y) / distance };
    const gap = Math.min(this.ring.reach, distance * 0.45);
    const at = (along) => ({ x: from.x + way.x * along - way.y * offset, y: from.y + way.y * along + way.x * offset });
    return { sender, receiver, start: at(gap), end: at(distance - gap), way, length: distance - 2 * gap };
  }

  link({ ends, text, ink }) {
    const lane = this.lane(ends, 0);
    if (!lane) return null;
    const line = this.pen.line(lane.start, lane.end, ink, 1.5, { "stroke-dasharray": "2 5" });
    const places = this.pillPlaces(text, lane, 0.5, 0.9);
    const place = places.find((box) => this.ring.isFree(box)) ?? this.ring.leastCrowded(places);
    return [line, this.pill(text, { shape: "bare", ink }, place)];
  }

  pillSize(text) {
    const size = this.pen.small;
    return { width: measure(text, size) + size * 0.9, height: size * 1.55 };
  }

  /** The places for a label on a lane: nearest to `share` first, and no further than `shareMax`. A moving label has only one. */
  pillPlaces(text, lane, share, shareMax) {
    const { width, height } = this.pillSize(text);
    const isOnLane = (shift) => share + shift > 0.05 && share + shift <= shareMax;
    const shifts = this.scene.isMoving ? [] : LABEL_SHIFTS.filter(isOnLane);
    return [0, ...shifts].map((shift) => centred(between(lane.start, lane.end, share + shift), width, height));
  }

  pill(text, look, place) {
    const { pen } = this;
    this.ring.taken.push(place);
    const surface = look.shape === "bare" ? { fill: pen.colour("ground") } : pen.surface(look);
    return [
      shape("rect", { ...place, rx: place.height / 2, ...surface }),
      pen.text(text, middle(place), { size: pen.small, ink: pen.inkOn(look), isBold: true }),
    ];
  }

  arrow(arrow) {
    const { pen } = this;
    const lane = this.lane(arrow.ends, pen.size * 0.4);
    if (!lane) return {};
    const wall = Math.min(firstCrossing(lane.start, lane.end, this.ring.walls), 0.9);
    const limit = { wall, middle: 0.55, end: 0.95 }[arrow.stop] ?? (arrow.isFaded ? 1 : IN_FLIGHT_SHARE_MAX);
    const hasFailed = arrow.failure === "lost" || (arrow.failure && arrow.share / 1000 >= Math.min(limit, 0.7));
    const share = arrow.failure === "blocked" && hasFailed ? limit : Math.min(arrow.share / 1000, limit);
    const tip = between(lane.start, lane.end, share);
    const width = arrow.texts.length > 0 ? Math.max(2, pen.size / 7) : 1.25;
    const ahead = !arrow.failure && share < 1 && pen.line(tip, lane.end, arrow.ink, 1.25, { "stroke-dasharray": "3 5", opacity: 0.6 });
    const line = layer(
      { "data-target": arrow.target, opacity: arrow.isFaded ? FADED_OPACITY : 1 }, ahead,
      pen.line(lane.start, tip, "ground", pen.size, { "stroke-opacity": 0 }),
      pen.line(lane.start, between(tip, lane.start, hasFailed ? 0 : Math.min(width * 3 / (lane.length * share || 1), 1)), arrow.ink, width),
      hasFailed ? this.cross(tip) : this.heads(tip, lane.way, arrow, width));
    return { line, label: this.arrowLabel(arrow, lane, share, hasFailed) };
  }

  /** A label that would touch a node or another label is shortened or left out, unless the text points at its arrow. */
  arrowLabel(arrow, lane, share, hasFailed) {
    const { pen, scene, ring } = this;
    const choices = this.labelTexts(arrow, lane).flatMap((text) => this.labelTracks(text, lane, share).flatMap(({ track, shareMax }) => {
      const wanted = arrow.isFaded ? Math.min(0.5, shareMax) : shareMax;
      return this.pillPlaces(text, track, wanted, shareMax).map((place) => ({ text, place }));
    }));
    // A moving label would jump about if it took whichever place is free.
    const allowed = scene.isMoving ? choices.slice(0, 1) : choices;
    const choice = allowed.find(({ place }) => ring.isFree(place)) ?? (isBright(arrow) && choices[0]);
    if (!choice) return null;
    const { text, place } = choice;
    const outline = hasFailed ? "dashed" : "outlined";
    const look = { shape: arrow.isFaded ? "faint" : outline, ink: arrow.ink };
    return layer({ "data-target": arrow.target }, this.pill(text, look, place), isBright(arrow) && pen.highlight(place, place.height / 2));
  }

  /** The texts that suit the lane's length and the number of arrows, longest first. */
  labelTexts({ texts }, lane) {
    const { pen, scene } = this;
    const crowd = CROWDS.filter((count) => scene.arrows.length > count).length;
    const room = Math.max(lane.length, pen.small * 6);
    const suitable = texts.slice(crowd).filter((text) => measure(text, pen.small) <= room);
    return suitable.length > 0 ? suitable : texts.slice(-1);
  }

  /** The lines that a label may follow, best first, and how far along each it can go without hiding the arrow's head. */
  labelTracks(text, lane, share) {
    const { width, height } = this.pillSize(text);
    const { x, y } = lane.way;
    const halfLength = Math.min(width / 2 / Math.abs(x), height / 2 / Math.abs(y) + height / 4);
    const lag = halfLength + this.pen.size * 1.1;
    const distance = (Math.abs(y) * (width - height) + height) / 2 + this.pen.size * 0.2;
    const sides = this.ring.isOutward(lane.start, { x: -y, y: x }) || this.hasOpposite(lane) ? [1, -1] : [-1, 1];
    const beside = sides.map((side) => {
      const moved = (point) => ({ x: point.x - y * distance * side, y: point.y + x * distance * side });
      return { track: { start: moved(lane.start), end: moved(lane.end) }, shareMax: Math.min(share * 0.75, 0.5) };
    });
    const fitsOnShaft = lag + halfLength * 0.8 <= lane.length * RESTING_SHARE;
    return fitsOnShaft ? [{ track: lane, shareMax: Math.max(share - lag / lane.length, share / 2) }, ...beside] : beside;
  }

  hasOpposite({ sender, receiver }) {
    return this.scene.arrows.some(({ ends }) => ends[0] === receiver && ends[1] === sender);
  }

  /** Two heads stand for several messages, as two arrows do in cells. */
  heads(tip, way, { ink, isSeveral }, width) {
    const length = width * 3 + 5;
    return (isSeveral ? [0, length * 0.7] : [0]).map((lag) => {
      const point = (back, side) => `${tip.x - way.x * back - way.y * side},${tip.y - way.y * back + way.x * side}`;
      const points = [point(lag, 0), point(lag + length, length * 0.45), point(lag + length, -length * 0.45)];
      return shape("polygon", { points: points.join(" "), fill: this.pen.colour(ink) });
    });
  }

  cross({ x, y }) {
    const arm = this.pen.size * 0.42;
    const d = `M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
    const stroke = (ink, width) => shape("path", { d, stroke: this.pen.colour(ink), "stroke-width": width, "stroke-linecap": "round" });
    return [stroke("ground", arm * 1.3), stroke("link-cut", arm * 0.55)];
  }
}

export const paintCluster = (scene, box, pen) => new ClusterPicture(scene, box, pen).paint();

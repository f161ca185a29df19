// Paints scenes as SVG, for the web page and for exported pages. It decides where things go, and nothing about Raft.
import { paintCluster } from "./cluster.js";
import { leastTallyHeight, paintResults, paintTally, tallyHeight } from "./counts.js";
import { clamp, FONT, grown, layer, Pen, sum } from "./pen.js";
import { leastTableHeight, paintTable, tableHeight } from "./table.js";

const SVG = "http://www.w3.org/2000/svg";
/** The kinds of picture, in the order in which they share a place. */
const PAINTERS = { cluster: paintCluster, logs: paintTable, stores: paintTable, tally: paintTally, results: paintResults };
const KINDS = Object.keys(PAINTERS);
/** A place that is narrower than this many times its height stacks its pictures. */
const SIDE_BY_SIDE_RATIO = 1.45;
/** The first picture's share of a place. */
const LEAD_SHARE = 0.54;
const NARROW_LEAD_SHARE = 0.38;
const STACKED_LEAD_SHARE = 0.52;
/** The height that a row of a table under the cluster may take, in multiples of the text's size. */
const STACKED_ROW_HEIGHT = 1.7;
/** A table shrinks to this share of the height that it would like before a tally shrinks too. */
const TIGHT_TABLE_SHARE = 0.55;

const wantedHeight = (picture, width, pen) => (picture.kind === "tally" ? tallyHeight : tableHeight)(picture, width, pen);
const leastHeight = (picture, width, pen) => (picture.kind === "tally" ? tallyHeight(picture, width, pen) : leastTableHeight(picture, pen));

/** Moves heights towards their limits, as far as they must go to fit the room. */
function shrunk(heights, limits, room) {
  const share = clamp((sum(heights) - room) / (sum(heights) - sum(limits) || 1), 0, 1);
  return heights.map((height, position) => height - (height - limits[position]) * share);
}

/** A picture's height if there is room, if room is short, and at the very least. */
function heightsOf(picture, width, pen) {
  const wanted = wantedHeight(picture, width, pen);
  if (picture.kind === "tally") return { wanted, tight: wanted, least: leastTallyHeight(picture, width, pen) };
  const least = leastTableHeight(picture, pen);
  return { wanted, tight: Math.max(wanted * TIGHT_TABLE_SHARE, least), least };
}

/** Puts pictures above one another, or side by side in a place that is too low for that. */
function stack(pictures, box, pen) {
  const gap = pen.size * 0.6;
  const room = box.height - gap * (pictures.length - 1);
  const sizes = pictures.map((picture) => heightsOf(picture, box.width, pen));
  const [wanted, tight, least] = ["wanted", "tight", "least"].map((name) => sizes.map((size) => size[name]));
  if (pictures.length > 1 && sum(least) > room && box.width >= box.height * SIDE_BY_SIDE_RATIO) {
    const step = (box.width + gap) / pictures.length;
    return pictures.map((picture, position) => [picture, { ...box, x: box.x + position * step, width: step - gap }]);
  }
  const heights = shrunk(shrunk(wanted, tight, room), least, room);
  let y = box.y;
  return pictures.map((picture, position) => {
    const place = { ...box, y, height: heights[position] };
    y += place.height + gap;
    return [picture, place];
  });
}

/** Returns each picture with its part of the place. */
function arrange(pictures, box, pen) {
  const [lead, ...others] = [...pictures].sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
  if (others.length === 0 && !lead.leavesRoom) return [[lead, box]];
  const gap = pen.size * 1.2;
  if (box.width >= box.height * SIDE_BY_SIDE_RATIO) {
    const width = box.width * (lead.isNarrow ? NARROW_LEAD_SHARE : LEAD_SHARE);
    return [[lead, { ...box, width: width - gap }], ...stack(others, { ...box, x: box.x + width, width: box.width - width }, pen)];
  }
  if (lead.kind !== "cluster") return stack([lead, ...others], box, pen);
  // The usual height depends only on the number of nodes, so that they stay in their places.
  const usual = Math.max(box.height * STACKED_LEAD_SHARE, box.height - (lead.nodes.length + 1.8) * STACKED_ROW_HEIGHT * pen.size);
  const needed = others.map((picture) => leastHeight(picture, box.width, pen));
  const height = clamp(box.height - sum(needed) - gap, box.height * NARROW_LEAD_SHARE, usual);
  return [[lead, { ...box, height }], ...stack(others, { ...box, y: box.y + height + 2, height: box.height - height - 2 }, pen)];
}

/** Makes an element's children match the shapes, changing only what differs. */
function update(parent, shapes) {
  while (parent.childElementCount > shapes.length) parent.lastChild.remove();
  shapes.forEach(({ tag, attributes, content }, position) => {
    let node = parent.children[position];
    if (!node || node.localName !== tag) {
      const fresh = Object.assign(document.createElementNS(SVG, tag), { painted: { attributes: {}, content: "" } });
      if (node) node.replaceWith(fresh);
      else parent.append(fresh);
      node = fresh;
    }
    const before = node.painted;
    for (const name in before.attributes) if (!(name in attributes)) node.removeAttribute(name);
    for (const [name, value] of Object.entries(attributes)) {
      if (value !== before.attributes[name]) node.setAttribute(name, typeof value === "number" ? Math.round(value * 100) / 100 : value);
    }
    if (Array.isArray(content)) update(node, content);
    else if (content !== before.content) node.textContent = content;
    node.painted = { attributes, content };
  });
}

export class ScenePainter {
  constructor(root) {
    this.root = root;
    /** A colour such as #56b4e9 for each role of the theme, and for the ground. */
    this.inks = {};
    root.setAttribute("font-family", FONT);
  }

  /** A size of text that suits a place. */
  static textSize({ width, height }) {
    const isWide = width >= height * SIDE_BY_SIDE_RATIO;
    return clamp(Math.min(width / (isWide ? 58 : 30), height / (isWide ? 19 : 28)), 12, 30);
  }

  /** Each place has a `box`, the `pictures` that share it, and a `size` of text. `marked` has the IDs of nodes to highlight. */
  paint(places, marked = []) {
    update(this.root, places.flatMap(({ box, pictures, size }) => {
      const pen = new Pen(this.inks, size, marked);
      return arrange(pictures, grown(box, -4), pen).map(([picture, part]) =>
        layer({ class: picture.kind }, PAINTERS[picture.kind](picture, part, pen)));
    }));
  }

  /** The picture as an SVG file. */
  file(width, height) {
    const copy = document.createElementNS(SVG, "svg");
    const ground = document.createElementNS(SVG, "rect");
    const attributes = { width, height, viewBox: `0 0 ${width} ${height}`, "font-family": FONT };
    for (const [name, value] of Object.entries(attributes)) copy.setAttribute(name, value);
    for (const [name, value] of Object.entries({ width, height, fill: this.inks.ground })) ground.setAttribute(name, value);
    copy.append(ground, ...this.root.cloneNode(true).children);
    return new XMLSerializer().serializeToString(copy);
  }
}

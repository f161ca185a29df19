// Where the nodes of a cluster go, and what goes beside and between them.
import { centred, clamp, grown, middle, overlap, sum } from "./pen.js";

/** A node's radius, and the room around it for its timer, in multiples of the text's size. */
const RADIUS = 2.25;
const RADIUS_MIN_PIXELS = 22;
const HALO = 0.45;
/** The ring is at most this many times as wide as it is high. */
const WIDTH_RATIO_MAX = 2.1;
/** A low ring may still have this horizontal radius, so that its arrows have room for their labels. */
const LOW_RADIUS_X = 13;
/** A label at this many radii from the centre is out of the arrows' way. */
const OUTSIDE = 1.15;
/** The directions in which a label looks for room, in degrees from straight out of the ring. */
const TURNS = [0, 40, -40, 70, -70, 100, -100, 140, -140, 180];
const NODE_WEIGHT = 8;
/** The least distance between two labels, in CSS pixels. */
const LABEL_GAP = 2;

/** The nodes in a ring, clockwise from the top or the top left. */
export class Ring {
  /** `ids` are in their order around the ring. Labels may use all of `bounds`, and the nodes stay within `room`. */
  constructor(ids, room, bounds, size) {
    this.ids = ids;
    this.bounds = bounds;
    const count = ids.length;
    const largest = Math.min(room.height / Math.max(count * 1.55, 5.5), room.width / Math.max(count * 1.7, 8));
    this.radius = Math.max(Math.min(size * RADIUS, largest), RADIUS_MIN_PIXELS);
    this.reach = this.radius + size * HALO;
    const units = ids.map((_, position) => this.unit(position));
    const top = Math.min(...units.map(({ y }) => y));
    const bottom = Math.max(...units.map(({ y }) => y));
    const side = Math.max(0.01, ...units.map(({ x }) => x));
    const freeHeight = Math.max(room.height - 2 * this.reach, 0);
    const freeWidth = Math.max(room.width / 2 - this.reach - size / 2, 0) / side;
    this.radiusY = Math.min(freeHeight / Math.max(bottom - top, 1), freeWidth * 1.25);
    this.radiusX = Math.min(freeWidth, Math.max(this.radiusY * WIDTH_RATIO_MAX, size * LOW_RADIUS_X));
    this.centre = { x: room.x + room.width / 2, y: room.y + room.height / 2 - (this.radiusY * (top + bottom)) / 2 };
    this.places = new Map(ids.map((id, position) => [id, this.point(position)]));
    /** The points of each of a partition's walls. */
    this.walls = [];
    this.nodeBoxes = [...this.places.values()].map((place) => centred(place, 1.8 * this.reach, 1.8 * this.reach));
    this.taken = [];
  }

  /** The point of a circle of radius 1 at a position, which may lie between two nodes. Two nodes are side by side. */
  unit(position) {
    const count = this.ids.length;
    if (count === 1) return { x: 0, y: 0 };
    // With an even number, a flat top needs fewer rows of nodes.
    const start = count % 2 === 0 ? -Math.PI / count : 0;
    const angle = start + (2 * Math.PI * position) / count;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  }

  point(position, distance = 1) {
    const { x, y } = this.unit(position);
    return { x: this.centre.x + x * distance * this.radiusX, y: this.centre.y + y * distance * this.radiusY };
  }

  /** Finds and takes a place for a label beside one of some nodes, as far out of the ring as it can. */
  placeBeside(ids, width, height, gap = 2) {
    const candidates = ids.flatMap((id) => TURNS.map((turn) => this.candidate(id, turn, width, height, gap)));
    const best = candidates.reduce((one, other) => (other.cost < one.cost ? other : one));
    this.taken.push(grown(best.box, 1));
    return best.box;
  }

  candidate(id, turn, width, height, gap) {
    const node = this.places.get(id);
    const out = this.unit(this.ids.indexOf(id));
    const angle = Math.atan2(out.y, out.x) + (turn * Math.PI) / 180;
    const way = { x: Math.cos(angle), y: Math.sin(angle) };
    const distance = this.reach + gap;
    const offset = (share, length) => clamp(share * 1.5, -1, 1) * (length / 2);
    const centre = { x: node.x + way.x * distance + offset(way.x, width), y: node.y + way.y * distance + offset(way.y, height) };
    const box = centred(centre, width, height);
    box.x = clamp(box.x, this.bounds.x, this.bounds.x + this.bounds.width - width);
    box.y = clamp(box.y, this.bounds.y, this.bounds.y + this.bounds.height - height);
    // Arrows cross the inside of the ring.
    const { x, y } = middle(box);
    const remoteness = Math.hypot((x - this.centre.x) / (this.radiusX || 1), (y - this.centre.y) / (this.radiusY || 1));
    const corners = [0, width].flatMap((right) => [0, height].map((down) => ({ x: box.x + right, y: box.y + down })));
    const crossingCount = corners.filter((corner) => firstCrossing(node, corner, this.walls) < 1).length;
    const misplacement = Math.max(OUTSIDE - remoteness, 0) + crossingCount / 2;
    return { box, cost: this.crowding(box) + Math.abs(turn) / 10 + misplacement * width * height };
  }

  /** Whether a direction leads from a point away from the ring's centre. */
  isOutward(point, way) {
    return (point.x - this.centre.x) * way.x + (point.y - this.centre.y) * way.y >= 0;
  }

  /** How much of a box is already taken. It is worst to cover a node. */
  crowding(box) {
    const covered = (others) => sum(others.map((other) => overlap(box, other)));
    return covered(this.taken) + NODE_WEIGHT * covered(this.nodeBoxes);
  }

  leastCrowded(boxes) {
    return boxes.reduce((best, other) => (this.crowding(other) < this.crowding(best) ? other : best));
  }

  /** Whether a box is within the picture, and touches no node and no label. */
  isFree(box) {
    const { x, y, width, height } = box;
    const isInside = overlap(box, grown(this.bounds, LABEL_GAP)) >= width * height - 1;
    const distanceTo = (node) => Math.hypot(node.x - clamp(node.x, x, x + width), node.y - clamp(node.y, y, y + height));
    const touchesNode = [...this.places.values()].some((node) => distanceTo(node) < this.reach);
    const surroundings = grown(box, LABEL_GAP);
    return isInside && !touchesNode && this.taken.every((other) => overlap(surroundings, other) === 0);
  }

  /** Adds a wall around the nodes of one side, which are neighbours in the ring. */
  enclose(side) {
    const count = this.ids.length;
    const first = this.ids.findIndex((id, position) => side.includes(id) && !side.includes(this.ids[(position + count - 1) % count]));
    const start = first - 0.5;
    const end = start + side.length;
    // The wall's middle lies between the links within this side and those within the rest.
    const depth = Math.cos((side.length * Math.PI) / count) * (side.length === 1 ? 0.62 : 0.85);
    const points = [this.point(start, 1.5), this.point(start), this.point((start + end) / 2, depth), this.point(end), this.point(end, 1.5)];
    const { x, y, width, height } = this.bounds;
    this.walls.push(points.map((point) => ({ x: clamp(point.x, x, x + width), y: clamp(point.y, y, y + height) })));
  }
}

/** How far along a line it first meets one of the walls, as a share. It is 1 if it meets none. */
export function firstCrossing(from, to, walls) {
  const cross = (one, other) => one.x * other.y - one.y * other.x;
  const minus = (one, other) => ({ x: one.x - other.x, y: one.y - other.y });
  const way = minus(to, from);
  const shares = walls.flatMap((wall) => wall.slice(1).flatMap((end, position) => {
    const piece = minus(end, wall[position]);
    const gap = minus(wall[position], from);
    const share = cross(gap, piece) / cross(way, piece);
    const along = cross(gap, way) / cross(way, piece);
    return share >= 0 && along >= 0 && along <= 1 ? [share] : [];
  }));
  return Math.min(1, ...shares);
}

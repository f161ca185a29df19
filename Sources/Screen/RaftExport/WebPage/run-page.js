
// The page of a run or a lesson. Each event's view lists only what changed, and refers to data.parts by position.
const lastEvent = data.events.length - 1;
if (!data.stops?.length) delete data.stops;
data.events.reduce((previous, event, number) => (event.view = event.view ? { ...previous, ...event.view, event: number } : previous), {});

// While hundreds of messages are in flight, the data has a view of the cluster for only some events. The others reuse the latest view.
function viewAt(event) {
  const { headline, status, nodes, rows, tallies, ...rest } = data.events[event].view;
  const parts = (positions) => positions.map((position) => data.parts[position]);
  return { ...rest, ...data.parts[status], headline: data.parts[headline], rows: parts(rows), tallies: parts(tallies), nodes: parts(nodes) };
}

// One index of all logs, with a cell for each node.
function columnAt(index, view) {
  const versions = data.logs[index - data.firstIndex] ?? [];
  const [, track = null, delays = null, cells = []] = versions[lastPassing(versions, ([event]) => event <= view.event)] ?? [];
  const isNew = (node) => data.events[view.event].written?.some(([id, other]) => id === node.id && other === index);
  const state = index > data.logsBase && index < data.firstIndex ? "compacted" : "empty";
  return { index, track, delays, cells: view.nodes.map((node, position) => ({ state, unknown: index <= data.logsBase, ...data.cells[cells[position]], new: isNew(node) })) };
}

const roleInks = { leader: "leader", "stale leader": "leader", candidate: "election", "pre-candidate": "election", crashed: "quiet", unknown: "quiet" };
const roleInk = (node) => roleInks[node.role] ?? "text";
const isRunning = (node) => !["crashed", "unknown"].includes(node.role);
const leadersOf = (view) => view.nodes.filter((node) => node.role === "leader").map((node) => node.name);
const namesOf = (view, ids) => view.nodes.filter((node) => ids.includes(node.id)).map((node) => node.name).join(",");
const block = (classes, text) => html("span", { class: `block ${classes}` }, html("span", {}, text));

function drawStatus(view) {
  const leaders = leadersOf(view);
  show(
    element("#status"), span("", `term ${view.term} `), span("bold", leaders.length ? `leader ${leaders.join(", ")} ` : view.track === "trace" ? "no known leader " : "no leader "),
    span("", `${view.track} `), view.faults.map((fault) => block("conflict filled bold", fault)), view.membership && span("leader", view.membership));
  const note = `Hundreds of messages are waiting, so not every event is drawn. The pictures show event ${view.event}.`;
  const [ink, lead, detail] = view.event === current ? view.headline : ["text", `${data.events[current].lines[0] ?? ""}.`, block("election filled", note)];
  show(element("#headline"), span(`${ink} bold`, `${lead} `), detail);
}

// The nodes are in a ring, or in one strip for each side of a partition.
function placeNodes(view) {
  const strips = view.sides.length ? view.sides.map((side) => side.nodes) : [view.nodes.map((node) => node.id)];
  const radius = (ids) => (ids.length < 3 ? 0 : Math.max(view.sides.length ? 78 : 150, ids.length * 24));
  const height = Math.max(280, ...strips.map((ids) => ids.length * 42));
  const [places, edges] = [new Map(), [0]];
  for (const ids of strips) {
    const width = Math.max(2 * radius(ids) + 130, 400 / strips.length);
    const top = view.sides.length ? 26 : 0;
    ids.forEach((id, position) => {
      const angle = (2 * Math.PI * position) / ids.length;
      const y = (height + top) / 2 - (ids.length > 1 ? Math.cos(angle) * ((height - top) / 2 - 26) : 0);
      places.set(id, { x: edges.at(-1) + width / 2 + Math.sin(angle) * radius(ids), y });
    });
    edges.push(edges.at(-1) + width);
  }
  return { places, edges, height };
}

function drawTimer([ticks, scale], x, y) {
  const ink = 4 * ticks <= scale ? "election" : "text";
  return [path(`line thick ${ink}`, `M${x - 43} ${y + 17}h${(66 * ticks) / scale}`), label(`end small ${ink}`, x + 46, y + 16, `${ticks}`)];
}

function drawNode(node, { x, y }) {
  const ink = roleInk(node);
  const role = { leader: "LEADER", "stale leader": "STALE", crashed: "CRASHED" }[node.role] ?? node.role;
  const border = node.role === "leader" ? "leader thick" : `${ink === "text" ? "quiet" : ink} ${isRunning(node) ? "" : "dashed"}`;
  return [
    svg("rect", { class: `hollow ${border}`, x: x - 50, y: y - 22, width: 100, height: 44, rx: 6 }),
    label("middle", x + 3, y - 11, words([`${ink} bold`, node.name], ["quiet", `term ${node.term}`])),
    node.role === "leader" ? badge(ink, x, y + 8, role) : label(`middle ${node.role === "crashed" ? "conflict bold" : ink}`, x, y + 6, role),
    node.timer !== null && drawTimer(node.timer, x, y),
  ];
}

// The point at which a line from the centre of one node's box to another leaves the box.
function boxEdge(from, to) {
  const share = 1 / Math.max(Math.abs(to.x - from.x) / 54, Math.abs(to.y - from.y) / 26);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

// A message on the line between two boxes, at a simulated time. Opposite directions have their own lanes.
function drawToken([sender, receiver, sent, due, status, ink, text], time, places, edges) {
  const [from, to] = [places.get(sender), places.get(receiver)];
  if (!from || !to) return {};
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const lane = ({ x, y }) => ({ x: x - (9 * (to.y - from.y)) / length, y: y + (9 * (to.x - from.x)) / length });
  const [start, end] = [lane(boxEdge(from, to)), lane(boxEdge(to, from))];
  const walls = edges.map((x) => (x - start.x) / (end.x - start.x)).filter((share) => share > 0 && share < 1);
  const limit = status === "in flight" ? 0.85 : status === "held" ? 0.5 : Math.min(0.85, ...walls.map((share) => share - 0.03));
  const share = Math.min(limit, 0.15 + 0.7 * (sent === null ? 0.5 : time >= due ? 1 : (time - sent) / (due - sent)));
  const [x, y] = [start.x + (end.x - start.x) * share, start.y + (end.y - start.y) * share];
  const behind = path(`${text ? ink : "quiet"} line dashed`, `M${start.x} ${start.y}L${x} ${y}`);
  if (status === "lost") return { trail: behind, token: cross(x, y) };
  if (status === "blocked" && share === limit) return { trail: behind, token: label("conflict bold middle halo", x, y, "ø") };
  if (!text) return { trail: behind, token: dot("quiet", x, y) };
  const tip = arrowhead(ink, end.x, end.y, Math.atan2(end.y - start.y, end.x - start.x), false);
  return { trail: [behind, path("frame line dashed", `M${x} ${y}L${end.x} ${end.y}`), tip], token: badge(ink, x, y, status === "held" ? `■ ${text}` : text) };
}

function drawCluster(view, time = data.events[view.event].time) {
  const { places, edges, height } = placeNodes(view);
  const width = edges.at(-1);
  const tokens = view.tokens.map((token) => drawToken(token, time, places, edges));
  const sides = view.sides.map((side, position) => {
    const running = view.nodes.filter((node) => side.nodes.includes(node.id) && isRunning(node)).length;
    const text = `${running} of ${view.nodes.length}: ${side.quorum ? "quorum" : "no quorum"}`;
    return [
      label(`bold middle ${side.quorum ? "committed" : "conflict"}`, (edges[position] + edges[position + 1]) / 2, 10, text),
      position > 0 && path("conflict line thick", `M${edges[position]} 0V${height}`),
    ];
  });
  element("#cluster").setAttribute("viewBox", `0 0 ${width} ${height}`);
  show(element("#cluster"), sides, tokens.map(({ trail }) => trail), view.nodes.map((node) => drawNode(node, places.get(node.id))),
    tokens.map(({ token }) => token));
}

function drawCell(cell, node, isClassic) {
  if (["empty", "compacted"].includes(cell.state)) {
    return cell.violation ? block("conflict filled bold", "missing !!") : cell.state === "compacted" ? span("quiet", "--") : cell.unknown && span("quiet", "?");
  }
  const termInk = isClassic && cell.term !== null && `term-${((cell.term + 3) % 4) + 1}`;
  const looks = {
    "self-approved": `${["self", "rival", "rival-2"][(cell.rival ?? 0) % 3]} slot bold`, "leader-approved": termInk ? `${termInk} bold` : "leader filled",
    committed: `${termInk || "committed"} filled bold`, conflict: "conflict filled",
  };
  const look = cell.violation ? "conflict filled bold" : isRunning(node) ? looks[cell.state] : "quiet";
  const brackets = cell.term === null && !cell.unknown ? (cell.volatile ? "{)" : "()") : cell.volatile ? "{}" : cell.state === "committed" ? "" : "[]";
  const parts = [cell.value, cell.term !== null && `t${cell.term}`, { committed: "✓", conflict: "≠" }[cell.state], cell.violation && "!!"];
  return block(`${look} ${cell.new ? "new" : ""}`, [brackets[0], ...parts, brackets[1]].filter(Boolean).join(" "));
}

const indexesShown = 24;
// The last index that the logs show, or null to follow their end.
let logsEnd = null;

function drawLogRange(first, last, view) {
  const move = (text, end, isPossible) => button(text, () => {
    logsEnd = end >= view.lastIndex ? null : Math.max(end, indexesShown);
    drawLogs(view);
  }, isPossible ? {} : { disabled: "" });
  show(element("#logs-range"), view.lastIndex > indexesShown && [
    `indexes ${first}–${last} of ${view.lastIndex} `, move("First", 0, first > 1), move("Earlier", last - indexesShown, first > 1),
    move("Later", last + indexesShown, last < view.lastIndex), move("Latest", view.lastIndex, last < view.lastIndex),
  ]);
}

function drawLogs(view) {
  const last = Math.min(logsEnd ?? view.lastIndex, view.lastIndex);
  const first = Math.max(1, last - indexesShown + 1);
  const columns = Array.from({ length: last - first + 1 }, (_, offset) => columnAt(first + offset, view));
  drawLogRange(first, last, view);
  const header = (title, cell) => html("tr", {}, html("th", { class: "quiet" }, title), columns.map((column) => html("td", {}, cell(column))));
  const pointed = data.stops?.[reading].event === current ? data.stops[reading].pointed : [];
  const pointer = (name) => (pointed.includes(name) ? { class: "pointed" } : {});
  const row = (node) => html(
    "tr", { "data-node": node.name },
    html("th", pointer(`${node.id}`), span("bold", `${node.name} `), span(node.role === "follower" ? "quiet" : `${roleInk(node)} bold`, node.role === "leader" ? "LEADER" : node.role)),
    columns.map(({ index, cells }) => html("td", pointer(`${node.id}:${index}`), drawCell(cells[view.nodes.indexOf(node)], node, view.classic))));
  const wall = () => html("tr", {}, html("td", { class: "conflict wall", colspan: columns.length + 1 }, "partition"));
  const sides = view.sides.length ? view.sides.map((side) => view.nodes.filter((node) => side.nodes.includes(node.id))) : [view.nodes];
  show(element("#logs"), html(
    "table", {}, header("index", ({ index }) => span("bold", `${index}`)),
    header("committed", ({ track }) => track && span("committed bold", view.classic ? "✓" : track)),
    header("delays", ({ delays }) => span("quiet", `${delays ?? ""}`)), sides.map((nodes, position) => [position > 0 && wall(), nodes.map(row)])));
  if (logsEnd === null) element("#logs").scrollLeft = element("#logs").scrollWidth;
  const has = (test) => columns.some(({ cells }) => cells.some(test));
  const key = [
    has((cell) => cell.violation) && block("conflict filled bold", "!! unsafe"), !view.classic && block("self slot bold", "(self-approved)"),
    view.classic ? block("text", "[not known to be committed]") : block("leader filled", "[leader-approved]"),
    block(`${view.classic ? "text" : "committed"} filled bold`, "committed ✓"), has((cell) => cell.state === "conflict") && block("conflict filled", "conflict ≠"),
    has((cell) => cell.volatile) && "{ not on disk", has((cell) => cell.state === "compacted") && "-- in snapshot", "t1 = term 1", view.classic && "colour = term",
  ];
  show(element("#logs-key"), key.filter(Boolean).map((part) => [part, "  "]));
}

function drawGroup(row, view, xOf, y) {
  const hub = xOf(row.hub);
  const [lines, marks] = [[], row.reply ? [] : [dot(row.ink, hub, y)]];
  const received = row.ends.filter(([, status]) => status === "received").map(([peer]) => xOf(peer));
  for (const [peer, status] of row.ends) {
    const [x, isReceived] = [xOf(peer), status === "received"];
    const side = Math.sign(x - hub);
    lines.push(path(`${row.ink} line ${isReceived ? "" : "dashed"}`, `M${hub} ${y}H${x}`));
    if (row.reply) marks.push(arrowhead(row.ink, hub, y, side > 0 ? Math.PI : 0, received.some((other) => Math.sign(other - hub) === side)));
    if (status === "lost") marks.push(cross(x, y));
    else if (["blocked", "waited"].includes(status)) marks.push(label("conflict bold middle halo", x, y, status === "waited" ? "↓" : "ø"));
    else if (status === "arrival unknown") marks.push(label(`${row.ink} bold middle halo`, x, y, "?"));
    else if (status === "held") marks.push(label(`${row.ink} middle`, x, y, "■"));
    else marks.push(row.reply ? dot(row.ink, x, y, isReceived) : arrowhead(row.ink, x, y, side > 0 ? 0 : Math.PI, isReceived));
  }
  const pending = ["lost", "blocked", "waited", "held", "in flight", "arrival unknown"].flatMap((status) => {
    const peers = row.ends.filter(([, other]) => other === status).map(([peer]) => peer);
    return !peers.length ? [] : peers.length === row.ends.length ? status : `${namesOf(view, peers)} ${status}`;
  });
  const parts = [
    [`${row.ink} bold`, row.route], [row.ink, row.detail ? `${row.text}, ${row.detail}` : row.text],
    ["text", pending.length > 0 && `(${pending.join("; ")})`], ["quiet", row.kind],
  ];
  return { shapes: [label("quiet", 0, y, row.delay === null ? "" : `delay ${row.delay}`), lines, marks], parts };
}

function drawMessages(view) {
  const spacing = view.nodes.length > 6 ? 28 : 42;
  const xOf = (id) => 78 + spacing * view.nodes.findIndex((node) => node.id === id);
  const labelX = 60 + spacing * view.nodes.length;
  const writes = view.nodes.flatMap((node) =>
    [...node.writes.map((text) => `queued a write: ${text}`), ...(node.hiddenWrites > 0 ? [`has ${node.hiddenWrites} more waiting`] : [])]
      .map((text) => ({ mark: "{ }", ink: "text", node: node.id, text: `${node.name} ${text}` })));
  const rows = [...view.rows, ...writes];
  const height = 26 + 20 * Math.max(rows.length, 12);
  let width = labelX + 470;
  const drawn = rows.map((row, position) => {
    const y = 34 + 20 * position;
    const { shapes, parts } = row.ends ? drawGroup(row, view, xOf, y) :
      { shapes: row.node !== null && badge(row.ink, xOf(row.node), y, row.mark), parts: [[`${row.ink} bold`, row.text]] };
    const text = label("", labelX, y, words(...parts));
    width = Math.max(width, labelX + text.textContent.length * 7.3);
    return [shapes, text];
  });
  element("#messages").setAttribute("viewBox", `0 0 ${width} ${height}`);
  element("#messages").style.maxWidth = `${width * 1.15}px`;
  show(
    element("#messages"),
    view.nodes.map((node) => [
      laneName(node.name, xOf(node.id), 10, node.role === "leader"), path(`frame line ${isRunning(node) ? "" : "dashed"}`, `M${xOf(node.id)} 22V${height}`),
    ]),
    drawn);
  const statuses = view.rows.flatMap((row) => row.ends ?? []).map(([, status]) => status);
  const [inFlight, held, blocked] = view.pending;
  const hidden = inFlight + held + blocked - statuses.filter((status) => !["received", "lost", "waited"].includes(status)).length;
  show(element("#messages-title"), `Messages: ${inFlight || "none"} in flight`,
    held > 0 && `, ${held} held`, blocked > 0 && `, ${blocked} blocked`, hidden > 0 && ` (${hidden} not shown)`);
  const rare = Object.entries({ lost: "×", blocked: "ø", waited: "↓", held: "■" }).filter(([status]) => statuses.includes(status));
  show(element("#messages-key"), "● sender  ▶ received  ○ ▷ in flight", rare.map(([status, mark]) => `  ${mark} ${status}`));
}

function drawVotes(view) {
  const line = (ink, text) => html("tr", {}, html("td", { class: ink, colspan: view.nodes.length + 2 }, text));
  const markInk = (mark, ink) => ({ "·": "quiet", n: "conflict", "×": "conflict" })[mark] ?? ink;
  const tallies = view.tallies.map((tally, position) => [
    tally.options.map((option) => {
      const ink = tally.open ? option.ink : "text";
      return html(
        "tr", {}, html("th", {}, span("quiet", `${tally.title} `), span(`${ink} bold`, option.label)),
        view.nodes.map(({ id }) => html("td", { class: markInk(option.marks[id], ink) }, option.marks[id])),
        html("td", { class: `bold ${tally.open ? "text" : option.ink}` }, option.result));
    }),
    (position === 0 || tally.open) && [
      tally.thresholds.map(([text, isReached]) => (isReached ? line("committed", `${text} ✓`) : line("text", text))), tally.note && line("quiet", tally.note),
    ],
  ]);
  const names = html("tr", { class: "quiet" }, html("th"), view.nodes.map((node) => html("td", {}, node.name)));
  show(element("#votes"), html("table", {}, names, tallies, view.hiddenTallies > 0 && line("quiet", `${view.hiddenTallies} more undecided, not shown`)));
}

const showDiagram = drawTimeDiagram(element("#diagram"), data.diagram);
const milestones = data.events.flatMap((event, number) => (event.milestone ? [number] : []));
let current = 0;
let player = null;
let showsRoutine = false;
const isStep = (event) => showsRoutine || !data.events[event].routine;
const isMilestone = (event) => Boolean(data.events[event].milestone);
const to = (event) => () => { pause(); go(event); };

function drawEvents() {
  const items = [];
  for (let event = current; event > 0 && items.length < 40; event--) {
    if (event !== current && !isStep(event)) continue;
    const attributes = { "data-event": event, ...(event === current && { "aria-current": "step" }) };
    items.unshift(html("li", attributes, span("quiet", `${event}`), span("", data.events[event].lines.join("\n"))));
    items[0].addEventListener("click", to(event));
  }
  show(element("#events"), items);
  element("#events").scrollTop = element("#events").scrollHeight;
}

// In a lesson, hide the milestones after the current event, so that they don't give away what happens next.
function drawMilestones() {
  const width = element("#milestones").clientWidth;
  let free = 0;
  show(element("#milestones"), milestones.map((event) => {
    const text = `▴ ${data.events[event].milestone}`;
    const [left, length] = [(width * event) / lastEvent, text.length * 7];
    if (left < free || left + length > width + 20 || (data.stops && event > current)) return null;
    free = left + length + 6;
    const mark = button(text, to(event));
    mark.style.left = `${left - 3}px`;
    return mark;
  }));
}

function go(event) {
  current = Math.max(0, Math.min(lastEvent, event));
  const view = viewAt(current);
  element("#scrub").value = current;
  show(element("#place"), `event ${current} of ${lastEvent}`);
  for (const draw of [drawStatus, drawCluster, drawLogs, drawMessages, drawVotes, drawEvents, drawMilestones]) draw(view);
  showDiagram(current, data.events[current].time, leadersOf(view));
  if (data.stops) drawLesson(); else history.replaceState(null, "", `#event=${current}`);
}

function step(direction, isWanted = isStep) {
  let event = current + direction;
  while (event > 0 && event < lastEvent && !isWanted(event)) event += direction;
  go(event);
}

function pause() {
  clearInterval(player);
  player = null;
  show(element("#play"), "Play");
}

// The real time in milliseconds from the current event to the next. A message delay takes about a second, and a milestone stays for two.
function pacing() {
  const [{ time, milestone }, next] = [data.events[current], data.events[current + 1]];
  const flights = viewAt(current).tokens.filter(([, , sent, due]) => sent !== null && due > time)
    .map(([, , sent, due, , , text]) => (due - sent) / (text ? 1000 : 300));
  const gap = next.time - time;
  const travel = gap <= 0 ? 0 : flights.length ? Math.min(gap / Math.min(...flights), 1000) : 300;
  return { hold: milestone ? 2000 : travel > 0 || next.routine ? 0 : 250, travel, time, gap };
}

// Plays up to an event. Between events, only the tokens move.
function playTo(goal, finish, speed = 1) {
  const frame = 40;
  const isStill = window.matchMedia("(prefers-reduced-motion: reduce)").matches;
  let elapsed = pacing().hold;
  player = setInterval(() => {
    elapsed += frame * speed;
    while (current < goal) {
      const { hold, travel, time, gap } = pacing();
      if (elapsed < hold + travel) return isStill || elapsed <= hold || drawCluster(viewAt(current), time + (gap * (elapsed - hold)) / travel);
      elapsed -= hold + travel;
      go(current + 1);
    }
    return finish();
  }, frame);
}

function play() {
  if (player !== null) return pause();
  if (lastEvent === 0) return;
  if (current === lastEvent) go(0);
  show(element("#play"), "Pause");
  playTo(lastEvent, pause);
}

function toggleRoutine() {
  showsRoutine = !showsRoutine;
  element("#routine").setAttribute("aria-pressed", showsRoutine);
  drawEvents();
}

const letters = "abcdefghi";
const answers = [];
let reading = 0;

function drawAnswers(question, chosen, isRevealed) {
  const options = question.options.map(([text, isRight], position) => {
    const verdict = isRevealed && (isRight ? "right" : position === chosen && "wrong");
    const attributes = { class: verdict || "", "aria-pressed": position === chosen, ...(isRevealed && { disabled: "" }) };
    return button(`${letters[position] ?? ""}  ${text}${{ right: " ✓", wrong: " ✗" }[verdict] ?? ""}`, () => choose(position), attributes);
  });
  const explanation = isRevealed && question.options[chosen]?.[2];
  return [html("p", { class: "bold" }, question.text), html("div", { class: "answers" }, options), explanation ? html("p", {}, explanation) : []];
}

function drawLesson() {
  const stop = data.stops[reading];
  const isAway = current !== stop.event && player === null;
  const next = isAway ? "Back to the lesson" : reading === data.stops.length - 1 ? "Start again" : "Continue";
  show(
    element("#lesson"), html("small", {}, `page ${stop.page} of ${data.stops.at(-1).page}`), html("h2", {}, stop.title),
    stop.commands && html("code", {}, `> ${stop.commands}`), stop.reveals && drawAnswers(data.stops[reading - 1].question, answers[reading - 1], true),
    stop.paragraphs.map((text) => html(text.includes("\n") ? "pre" : "p", {}, text)), stop.question && drawAnswers(stop.question, answers[reading], false),
    button(`${next} (Enter)`, readOn), " ", reading > 0 && button("Back", readBack, { title: "Previous step (Backspace)" }));
}

function choose(position) {
  if (!data.stops[reading].question?.options[position]) return;
  answers[reading] = position;
  readOn();
}

function readAt(stop) {
  pause();
  reading = stop;
  go(data.stops[stop].event);
  element("#lesson").scrollTop = 0;
}

// Plays the events up to the next lesson page. Pressing Enter again skips them.
function readOn() {
  if (player !== null || current !== data.stops[reading].event) return readAt(reading);
  const next = (reading + 1) % data.stops.length;
  const goal = data.stops[next].event;
  if (goal <= current || window.matchMedia("(prefers-reduced-motion: reduce)").matches) return readAt(next);
  reading = next;
  playTo(goal, () => readAt(next), Math.max(1, (goal - current) / 20));
  drawLesson();
}

function readBack() { readAt(Math.max(0, reading - 1)); }

const by = (direction, isWanted) => () => { pause(); step(direction, isWanted); };
const lessonKeys = { Enter: readOn, Backspace: readBack, ...Object.fromEntries([...letters].map((letter, position) => [letter, () => choose(position)])) };
bindControls(
  {
    ...(data.stops && lessonKeys), ArrowRight: by(1), l: by(1), j: by(1), ArrowLeft: by(-1), h: by(-1), k: by(-1), n: by(1, isMilestone),
    p: by(-1, isMilestone), Home: to(0), 0: to(0), End: to(lastEvent), $: to(lastEvent), " ": play, t: switchTheme, q: toggleRoutine,
  },
  { first: to(0), previous: by(-1), play, next: by(1), last: to(lastEvent), routine: toggleRoutine, theme: switchTheme });
element("#scrub").max = lastEvent;
element("#scrub").addEventListener("input", () => to(Number(element("#scrub").value))());
window.addEventListener("resize", drawMilestones);

element("#lesson").hidden = !data.stops;
if (data.stops) readAt(0); else go(Number(/^#event=(\d+)$/.exec(location.hash)?.[1] ?? data.start));

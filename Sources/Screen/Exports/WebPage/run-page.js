
// The page of a run. Each event's view lists only what changed, and refers to data.parts by position.
const lastEvent = data.events.length - 1;
// The page of a long run leaves events out. This script names an event by its position, and shows its number.
const numberOf = (event) => data.events[event].number ?? event;
const eventNumbered = (number) => (data.detailed ? lastPassing(data.events, (event) => (event.number ?? 0) <= number) : number);
const [firstDetailed, lastDetailed] = data.detailed ?? [0, lastEvent];
data.events.reduce((previous, event, number) => (event.view = event.view ? { ...previous, ...event.view, event: number } : previous), {});

// While hundreds of messages are in flight, the data has a view of the cluster for only some events. The others reuse the latest view.
function viewAt(event) {
  const { headline, status, network, nodes, arrows, rows, tallies, ...rest } = data.events[event].view;
  const parts = (positions) => positions.map((position) => data.parts[position]);
  return {
    ...rest, ...data.parts[status], headline: data.parts[headline], network: data.parts[network], rows: parts(rows), tallies: parts(tallies),
    nodes: parts(nodes), arrows: parts(arrows),
  };
}

// One index of all logs, with a cell for each node.
function columnAt(index, view) {
  const versions = data.logs[index - data.firstIndex] ?? [];
  const [, track = null, delays = null, cells = []] = versions[lastPassing(versions, ([event]) => event <= view.event)] ?? [];
  const [beyond, compacted, leftOut] = data.gaps;
  const gap = index <= data.logsBase ? leftOut : index < data.firstIndex ? compacted : beyond;
  const note = [track, delays !== null && `(${delays})`].filter(Boolean).join(" ");
  const [, , , before = []] = versions[lastPassing(versions, ([event]) => event < view.event)] ?? [];
  const cellOf = (_, position) => ({ ...(data.cells[cells[position]] ?? gap), fresh: cells[position] !== before[position] });
  return { header: { text: `${index}`, note, ink: "committed-fast" }, cells: view.nodes.map(cellOf) };
}

const isRunning = (node) => !["crashed", "unknown"].includes(node.role);
const leadersOf = (view) => view.nodes.filter((node) => node.role === "leader").map((node) => node.name);
const namesOf = (view, ids) => view.nodes.filter((node) => ids.includes(node.id)).map((node) => node.name).join(",");
const block = (classes, text) => html("span", { class: `block ${classes}` }, html("span", {}, text));

function drawStatus(view) {
  const leaders = leadersOf(view);
  show(
    element("#status"), span("", `term ${view.term} `), span("bold", leaders.length ? `leader ${leaders.join(", ")} ` : view.track === "trace" ? "no known leader " : "no leader "),
    span("", `${view.track} `), view.faults.map((fault) => block("conflict filled bold", fault)), view.membership && span("leader", view.membership));
  const note = `Hundreds of messages are waiting, so not every event is drawn. The pictures show event ${numberOf(view.event)}.`;
  const [ink, lead, detail] = view.event === current ? view.headline : ["text", `${data.events[current].lines[0] ?? ""}.`, block("election filled", note)];
  show(element("#headline"), span(`${ink} bold`, `${lead} `), detail);
}

const paintCluster = stageIn(element("#cluster"));
const paintLogs = stageIn(element("#logs"));

// Without a time, the picture is still.
function drawCluster(view, time = null) {
  const now = time ?? data.events[view.event].time;
  const arrows = view.arrows.map((arrow) => arrowAt(arrow, now, player === null ? restingShare : 0));
  paintCluster([{ ...view.network, nodes: view.nodes, arrows, isMoving: time !== null }]);
}

const indexesShown = 8;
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
  const rows = view.nodes.map((node, position) => ({ ...node, isDown: !isRunning(node), cells: columns.map(({ cells }) => cells[position]) }));
  element("#logs").style.height = `${rows.length * 40 + 66}px`;
  paintLogs([{ kind: "logs", title: "index", columns: columns.map(({ header }) => header), rows, firstIndex: first, lastIndex: view.lastIndex }]);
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
  const markInk = (mark, ink) => ({ "·": "quiet", "◌": "quiet", "✗": "conflict", "ø": "conflict" })[mark] ?? ink;
  const tallies = view.tallies.map((tally, position) => [
    tally.options.map((option) => {
      const ink = tally.open ? option.ink : "text";
      return html(
        "tr", {}, html("th", {}, span("quiet", `${tally.title} `), span(`${ink} bold`, option.label)),
        view.nodes.map(({ id }) => html("td", { class: markInk(option.marks[id], ink) }, option.marks[id])),
        html("td", { class: `bold ${tally.open ? "text" : option.ink}` }, option.result));
    }),
    (position === 0 || tally.open) && [
      tally.thresholds.map(([text, isReached]) => (isReached ? line("committed", `${text} ✓`) : line("text", text))), tally.notes.map((note) => line("quiet", note)),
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
    items.unshift(html("li", attributes, span("quiet", `${numberOf(event)}`), span("", data.events[event].lines.join("\n"))));
    items[0].addEventListener("click", to(event));
  }
  show(element("#events"), items);
  element("#events").scrollTop = element("#events").scrollHeight;
}

function drawMilestones() {
  const width = element("#milestones").clientWidth;
  let free = 0;
  show(element("#milestones"), milestones.map((event) => {
    const text = `▴ ${data.events[event].milestone}`;
    const [left, length] = [(width * event) / lastEvent, text.length * 7];
    if (left < free || left + length > width + 20) return null;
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
  show(element("#place"), `event ${numberOf(current)} of ${numberOf(lastEvent)}`);
  for (const draw of [drawStatus, drawCluster, drawLogs, drawMessages, drawVotes, drawEvents, drawMilestones]) draw(view);
  const number = numberOf(current);
  const isDetailed = number >= firstDetailed && number <= lastDetailed;
  element("#diagram").parentNode.style.visibility = isDetailed ? "" : "hidden";
  if (isDetailed) showDiagram(number, data.events[current].time, leadersOf(view));
  history.replaceState(null, "", `#event=${number}`);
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
  const flights = viewAt(current).arrows.filter(({ flight }) => flight && flight[1] > time)
    .map(({ flight: [sent, due], texts }) => (due - sent) / (texts.length > 0 ? 1000 : 300));
  const gap = next.time - time;
  const travel = gap <= 0 ? 0 : flights.length ? Math.min(gap / Math.min(...flights), 1000) : 300;
  return { hold: milestone ? 2000 : travel > 0 || next.routine ? 0 : 250, travel, time, gap };
}

// Between events, only the arrows move.
function playToEnd() {
  const frame = 40;
  let elapsed = pacing().hold;
  player = setInterval(() => {
    elapsed += frame;
    while (current < lastEvent) {
      const { hold, travel, time, gap } = pacing();
      if (elapsed < hold + travel) return isStill() || elapsed <= hold || drawCluster(viewAt(current), time + (gap * (elapsed - hold)) / travel);
      elapsed -= hold + travel;
      go(current + 1);
    }
    return pause();
  }, frame);
}

function play() {
  if (player !== null) return pause();
  if (lastEvent === 0) return;
  if (current === lastEvent) go(0);
  show(element("#play"), "Pause");
  playToEnd();
}

function toggleRoutine() {
  showsRoutine = !showsRoutine;
  element("#routine").setAttribute("aria-pressed", showsRoutine);
  drawEvents();
}

const by = (direction, isWanted) => () => { pause(); step(direction, isWanted); };
bindControls(
  {
    ArrowRight: by(1), l: by(1), j: by(1), ArrowLeft: by(-1), h: by(-1), k: by(-1), n: by(1, isMilestone),
    p: by(-1, isMilestone), Home: to(0), 0: to(0), End: to(lastEvent), $: to(lastEvent), " ": play, t: switchTheme, q: toggleRoutine,
  },
  { first: to(0), previous: by(-1), play, next: by(1), last: to(lastEvent), routine: toggleRoutine, theme: switchTheme });
element("#scrub").max = lastEvent;
element("#scrub").addEventListener("input", () => to(Number(element("#scrub").value))());
window.addEventListener("resize", drawMilestones);
if (data.detailed) {
  element("#coverage").hidden = false;
  show(element("#coverage"), `This run is long. The page has every event from ${firstDetailed} to ${lastDetailed}, and otherwise only its main milestones.`);
}
go(eventNumbered(Number(/^#event=(\d+)$/.exec(location.hash)?.[1] ?? data.start)));

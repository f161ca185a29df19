
// The race page.
const milliseconds = (time) => `${((time - (time % data.precision)) / 1000).toFixed(data.precision < 1000 ? 2 : 0)} ms`;
const extent = (at, { time, leaderTime }) => Math.max(time ?? data.end - at, leaderTime ?? 0);
const longest = data.proposals.reduce((most, { at, fast, classic }) => Math.max(most, extent(at, fast), extent(at, classic)), 1);
const sites = new Map(data.sites.map((site, position) => [`S${position + 1}`, ` (${site})`]));
let now = data.end;
let animation = null;

// Give the diagrams of both clusters the same width, so that they are drawn at the same scale.
const width = Math.max(...data.lanes.map((lane) => lane.diagram.width));
const lanes = data.lanes.map((lane, position) => {
  show(document.querySelectorAll("h2 small")[position], (position === 0 && data.isDirect ? "direct commits, " : "") + lane.traffic);
  return { ...lane, draw: drawTimeDiagram(document.querySelectorAll(".lane")[position], { ...lane.diagram, width }) };
});

function drawProposal(proposal) {
  const passed = Math.max(0, now - proposal.at);
  const isAnswered = ({ time }) => time !== null && passed >= time;
  const bars = [["fast", "self"], ["classic", "leader"]].map(([track, ink]) => {
    const { time, delays, leaderTime } = proposal[track];
    const bar = html("i", { class: ink });
    bar.style.width = `${(100 * Math.min(passed, time ?? passed)) / longest}%`;
    const mark = leaderTime !== null && passed >= leaderTime && span("commit-mark", "▲");
    if (mark) mark.style.left = `${(100 * leaderTime) / longest}%`;
    const count = delays === null ? "" : `, ${delays} ${delays === 1 ? "delay" : "delays"}`;
    const result = isAnswered(proposal[track]) ? span("committed bold", `${milliseconds(time)}${count} ✓`) : span("quiet", `${milliseconds(passed)} …`);
    return [span(`${ink} bold`, `${track} `), html("div", {}, bar, mark), result];
  });
  const verdict = isAnswered(proposal.fast) && isAnswered(proposal.classic) && [span("bold", `${proposal.verdict} `), proposal.reasons.join(" ")];
  return html("div", { class: "proposal" }, html("b", {}, `‘${proposal.value}’ at ${proposal.node}${sites.get(proposal.node) ?? ""}`), bars, html("p", {}, verdict));
}

function go(time) {
  now = Math.max(data.start, Math.min(data.end, time));
  element("#scrub").value = now;
  show(element("#place"), `${milliseconds(now - data.start)} of ${milliseconds(data.end - data.start)}`);
  show(element("#proposals"), data.proposals.map(drawProposal));
  // The data records only who leads at the end of the race, so no leader is marked before then.
  for (const lane of lanes) lane.draw(lane.firstEvent + lastPassing(lane.times, (other) => other <= now), now, now === data.end ? [lane.leader] : []);
}

function pause() {
  clearInterval(animation);
  animation = null;
  show(element("#play"), "Play");
}

// Plays 100 times slower than real time, and skips the parts of the time axis that are not to scale.
function play() {
  if (animation !== null) return pause();
  if (now >= data.end) go(data.start);
  show(element("#play"), "Pause");
  animation = setInterval(() => {
    const [time, , followsBreak] = data.axis.points[lastPassing(data.axis.points, ([other]) => other <= now) + 1] ?? [data.end, 0, true];
    go(followsBreak ? time : now + 400);
    if (now >= data.end) pause();
  }, 40);
}

const stops = data.axis.points.map(([time]) => time);
const jump = (target) => () => { pause(); go(target()); };
const forward = jump(() => stops.find((time) => time > now) ?? data.end);
const back = jump(() => stops.findLast((time) => time < now) ?? data.start);
bindControls(
  { " ": play, ArrowRight: forward, l: forward, ArrowLeft: back, h: back, t: switchTheme, Home: jump(() => data.start), End: jump(() => data.end) },
  { play, previous: back, next: forward, theme: switchTheme });
Object.assign(element("#scrub"), { min: data.start, max: data.end });
element("#scrub").addEventListener("input", jump(() => Number(element("#scrub").value)));
go(data.end);
for (const diagram of document.querySelectorAll(".diagram")) diagram.scrollTop = 0;

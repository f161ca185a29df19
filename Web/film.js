// Records the film of the first screen by playing a cluster in the module. The page shows it before the module has loaded.
import { instantiate } from "./src/module.js";

const SETUP = ["new classic", "propose 1 a", "settle", "propose 1 b", "settle", "propose 1 c"];
const BEFORE_ELECTION = ["settle", "crash 1"];
const AFTER_ELECTION = ["settle", "propose leader d", "settle"];
const PICTURE_KINDS = ["cluster", "logs"];
/** The page moves the arrows between two frames. */
const FRAME_MILLISECONDS = 120;
const FRAME_COUNT_MAX = 500;
/** The still picture is the first in which an arrow has come this far, in thousandths of its way. */
const STILL_SHARE = 450;

/** Keeps the latest value of each member, since a response has only those that changed. */
class Recorder {
  constructor(respond) {
    this.respond = respond;
    this.screen = {};
  }

  send(verb, ...values) {
    this.request(verb, 0, ...values);
  }

  run(commands) {
    for (const command of commands) this.send("command", command);
  }

  request(...fields) {
    Object.assign(this.screen, JSON.parse(this.respond(fields)));
    const { play, effects } = this.screen;
    if (play?.isProblem || effects.some(([name]) => name === "problem")) {
      throw new Error(`the film's request "${fields.join(" ")}" failed: ${play?.notice} ${effects}`);
    }
  }

  inks(scheme) {
    this.send("system", scheme, "motion");
    return { ...this.screen.inks, ground: this.screen.ground[1] };
  }

  get frame() {
    const pictures = this.screen.scene.pictures.map(([, picture]) => picture).filter(({ kind }) => PICTURE_KINDS.includes(kind));
    // The caption is the film's only sentence.
    const wordless = { caption: "", footnote: "", hasFootnote: false };
    return { caption: this.screen.play.lead, pictures: pictures.map((picture) => ({ ...picture, ...wordless })) };
  }
}

const suitsStill = ({ pictures }) => pictures.some(({ arrows = [] }) => arrows.some(({ share }) => share >= STILL_SHARE));

/** Returns the frames, and apart from them the little that the page needs for its first picture. */
export async function recordFilm(moduleBytes) {
  const recorder = new Recorder(await instantiate(new WebAssembly.Module(moduleBytes)));
  recorder.send("resize", 100, 24);
  const inks = { light: recorder.inks("light"), dark: recorder.inks("dark") };
  recorder.run(SETUP);
  const [, , , , firstEvent] = recorder.screen.place;
  recorder.run(BEFORE_ELECTION);
  // The next milestone is the election.
  recorder.send("key", "L");
  recorder.run([...AFTER_ELECTION, `goto ${firstEvent}`]);
  recorder.send("action", "autoplay");
  const frames = [];
  while (recorder.screen.wake !== null) {
    if (frames.length === FRAME_COUNT_MAX) throw new Error(`the film has more than ${FRAME_COUNT_MAX} frames`);
    recorder.request("wait", FRAME_MILLISECONDS);
    frames.push(recorder.frame);
  }
  const stillPosition = Math.max(frames.findIndex(suitsStill), 0);
  return { frames, poster: { inks, frameMilliseconds: FRAME_MILLISECONDS, stillPosition, still: frames[stillPosition] } };
}

// The first screen, and the words around free play. Sources/Screen/Presentation/Kit/Hosting/PlayCard.swift describes them.
import { linkTo } from "./address.js";
import { element, focusScreen, setText } from "./dom.js";
import { describePlace } from "./session.js";
import { lastingStorage, tabStorage } from "./storage.js";

export class Play {
  constructor(send) {
    this.layout = "";
    this.send = send;
    element("begin").onclick = () => send("control", "begin");
    element("rules").onclick = () => send("command", "rules");
    element("use-fast").onclick = () => send("control", "useFastTrack");
    element("use-classic").onclick = () => send("control", "useClassicTrack");
    element("view").onclick = () => this.choose(this.layout === "panes" ? "stage" : "panes");
    element("home").onclick = () => {
      this.choose("stage");
      send("link", "");
    };
    this.offerReading();
  }

  /** Where this tab shows free play. */
  get view() {
    return tabStorage.read("view") === "panes" ? "panes" : "stage";
  }

  choose(view) {
    tabStorage.write("view", view);
    this.send("view", view);
  }

  follow({ layout, hasPlayStage, play, place }) {
    const hasLeftOpening = this.layout === "opening" && layout !== "opening";
    this.layout = layout;
    element("view").hidden = !hasPlayStage;
    setText(element("view"), layout === "panes" ? "Stage" : "All panes");
    if (play !== undefined) this.showCard(play);
    this.noteReading(describePlace(place));
    if (hasLeftOpening) focusScreen();
  }

  showCard(card) {
    element("track").hidden = card === null || card.usesFastTrack === null;
    if (card === null) return;
    setText(element("lead"), card.lead);
    setText(element("detail"), card.detail);
    setText(element("notice"), card.notice);
    element("notice").classList.toggle("problem", card.isProblem);
    element("use-fast").setAttribute("aria-pressed", card.usesFastTrack === true);
    element("use-classic").setAttribute("aria-pressed", card.usesFastTrack === false);
  }

  noteReading({ kind, name, title, pageNumber }) {
    const link = `${linkTo(kind, name)}/${pageNumber}`;
    if (kind !== "lesson" || pageNumber < 2 || link === this.link) return;
    this.link = link;
    lastingStorage.write("reading", { link, title, pageNumber });
    this.offerReading();
  }

  /** Leads a returning visitor back to the page that they read last. */
  offerReading() {
    const reading = lastingStorage.read("reading");
    if (typeof reading?.link !== "string" || !reading.link.startsWith("#lesson/")) return;
    Object.assign(element("continue"), { hidden: false, href: reading.link });
    element("continue").textContent = `Continue “${reading.title}” at page ${reading.pageNumber}`;
  }
}

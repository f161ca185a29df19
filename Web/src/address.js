import { describePlace } from "./session.js";

/** The end of the link to a lesson or a scenario. Other things have no name. */
export const linkTo = (kind, name) => ({ lesson: `#lesson/${name}`, scenario: `#${name}` }[kind] || "");

/**
 * Keeps the address bar and the tab's title in step with what is open. The contents, a scenario and each page or slide get an entry in
 * the browser's history.
 */
export class Address {
  constructor(siteTitle, send) {
    this.siteTitle = siteTitle || "fastraft";
    this.send = send;
    /** The history entry of what is on the screen. */
    this.shown = {};
    /** Whether the screen is catching up with the address. What it opens then belongs to the current entry, not to a new one. */
    this.isFollowed = true;
    /** The link to the open lesson or talk, if it has one. */
    this.pagesLink = "";
    addEventListener("popstate", ({ state }) => this.open(state ?? {}));
  }

  get fragment() {
    return location.hash.slice(1);
  }

  get page() {
    return location.href.split("#")[0];
  }

  /** The first screen and the free play that it leads to have one address, so the entry's state tells them apart. */
  open({ isContents, isOpening, isFreePlay }) {
    const isOpen = !this.isFollowed && location.hash === this.shown.hash && (!isOpening || this.shown.isOpening);
    this.isFollowed = true;
    if (!isOpen) this.send("link", this.fragment);
    if (isFreePlay && this.fragment === "") this.send("control", "begin");
    this.send("contents", isContents ? "open" : "closed");
  }

  /** `isLatest` is whether the frame answers the last request. */
  follow({ place, showsContents: isContents, mode, layout }, isLatest) {
    const { kind, name, title, pageNumber } = describePlace(place);
    this.pagesLink = linkTo(kind, name);
    // The address stays as it is while a race or a dialog covers what it has opened.
    const isCovered = mode !== "main" && !isContents;
    if (this.isFollowed && (!isLatest || isCovered)) return;
    const isOpening = layout === "opening";
    const subject = `${kind} ${name} ${title} ${pageNumber}`;
    const isSameSubject = subject === this.shown.subject;
    if (isSameSubject && isContents === this.shown.isContents && !this.isFollowed) return;
    let link = linkTo(kind, name) + (pageNumber > 1 ? `/${pageNumber}` : "");
    // A shared run has no name, so it keeps the link that opened it.
    if (kind === "run" && title !== "" && this.isFollowed) link = location.hash;
    else if (isSameSubject) link = this.shown.link;
    this.record(link, { isContents, isOpening, isFreePlay: layout === "play" });
    this.shown = { subject, link, isContents, isOpening, hash: location.hash };
    this.isFollowed = false;
    document.title = title ? `${title} – ${this.siteTitle}` : this.siteTitle;
  }

  record(link, state) {
    const hasLeftOpening = this.shown.isOpening && !state.isOpening;
    const hasChanged = link !== this.shown.link || state.isContents !== this.shown.isContents || hasLeftOpening;
    try {
      if (hasChanged && !this.isFollowed) history.pushState(state, "", this.page + link);
      else history.replaceState(state, "", this.page + link);
    } catch (error) {
      // A page in a sandboxed frame may not change its address.
    }
  }
}

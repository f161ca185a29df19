import { describePlace } from "./session.js";

/** The end of the link to a lesson or a scenario. Other things have no name. */
export const linkTo = (kind, name) => ({ lesson: `#lesson/${name}`, scenario: `#${name}` }[kind] || "");

/**
 * Keeps the address bar and the tab's title in step with what is open. The contents, a scenario and each page of a lesson get an entry in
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
    /** The link to the open lesson, if it has one. */
    this.lessonLink = "";
    addEventListener("popstate", ({ state }) => this.open(Boolean(state && state.isContents)));
  }

  get fragment() {
    return location.hash.slice(1);
  }

  get page() {
    return location.href.split("#")[0];
  }

  open(isContents) {
    const isOpen = !this.isFollowed && location.hash === this.shown.hash;
    this.isFollowed = true;
    if (!isOpen) this.send("link", this.fragment);
    this.send("contents", isContents ? "open" : "closed");
  }

  /** `isLatest` is whether the frame answers the last request. */
  follow({ place, showsContents: isContents, mode }, isLatest) {
    const { kind, name, title, pageNumber } = describePlace(place);
    this.lessonLink = kind === "lesson" ? linkTo(kind, name) : "";
    // A dialog may be asking whether to leave unsaved changes for the new address.
    const isAsking = mode !== "main" && !isContents;
    if (this.isFollowed && (!isLatest || isAsking)) return;
    const subject = `${kind} ${name} ${title} ${pageNumber}`;
    const isSameSubject = subject === this.shown.subject;
    if (isSameSubject && isContents === this.shown.isContents && !this.isFollowed) return;
    let link = linkTo(kind, name) + (pageNumber > 1 ? `/${pageNumber}` : "");
    // A shared run has no name, so it keeps the link that opened it.
    if (kind === "run" && title !== "" && this.isFollowed) link = location.hash;
    else if (isSameSubject) link = this.shown.link;
    this.record(link, isContents);
    this.shown = { subject, link, isContents, hash: location.hash };
    this.isFollowed = false;
    document.title = title ? `${title} – ${this.siteTitle}` : this.siteTitle;
  }

  record(link, isContents) {
    const hasChanged = link !== this.shown.link || isContents !== this.shown.isContents;
    try {
      if (hasChanged && !this.isFollowed) history.pushState({ isContents }, "", this.page + link);
      else history.replaceState({ isContents }, "", this.page + link);
    } catch (error) {
      // A page in a sandboxed frame may not change its address.
    }
  }
}

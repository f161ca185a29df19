import { describePlace } from "./session.js";

/** The end of the link to a lesson or a scenario. Other things have no name. */
export const linkTo = (kind, name) => ({ lesson: `#lesson/${name}`, scenario: `#${name}` }[kind] || "");

/** Keeps the address bar and the tab's title in step with what is open, so that either can be bookmarked. */
export class Address {
  constructor(siteTitle, send) {
    this.siteTitle = siteTitle || "fastraft";
    this.shown = null;
    /** Whether the address has changed since the last thing was opened, and so may have opened the next one. */
    this.isFollowed = true;
    addEventListener("hashchange", () => {
      this.isFollowed = true;
      send("link", this.fragment);
    });
  }

  get fragment() {
    return location.hash.slice(1);
  }

  get page() {
    return location.href.split("#")[0];
  }

  follow(place) {
    const { kind, name, title } = describePlace(place);
    if (this.shown === `${kind} ${name} ${title}`) return;
    this.shown = `${kind} ${name} ${title}`;
    document.title = title ? `${title} – ${this.siteTitle}` : this.siteTitle;
    // A shared run has no name, so it keeps the link that opened it.
    const isShared = kind === "run" && title !== "" && this.isFollowed;
    this.isFollowed = false;
    if (isShared) return;
    try {
      history.replaceState(null, "", this.page + linkTo(kind, name));
    } catch (error) {
      // A page in a sandboxed frame may not change its address.
    }
  }
}

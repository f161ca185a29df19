// A lesson's text and buttons, as HTML. Sources/Apps/WebScreen/CardEncoder.swift describes the data.
import { keepFocusOut, showButtons } from "./buttons.js";
import { create, element, focusScreen, setText } from "./dom.js";
import { createSpan } from "./spans.js";

/** The kinds of block that are code or drawings, which must be neither translated nor reordered. */
const LITERAL_KINDS = ["diagram", "commands"];
const BOX_DRAWING = /[\u2500-\u259f]/;

/** Hebrew and Arabic letters, and those of the other right-to-left scripts beside them. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** The direction of most words. The browser would go by the first, which is often a name such as S1 in any language. */
function directionOf(text) {
  const words = text.match(/\p{L}[\p{L}\p{M}]+/gu) || [];
  const count = words.filter((word) => RIGHT_TO_LEFT.test(word)).length;
  return count > 0 && count * 2 >= words.length ? "rtl" : "auto";
}

function createBlock([kind, spans]) {
  const block = create("p", { className: kind }, ...spans.map(createSpan));
  block.translate = !LITERAL_KINDS.includes(kind);
  // A screen reader would name each piece of a line.
  if (kind === "diagram" && BOX_DRAWING.test(block.textContent)) block.setAttribute("aria-hidden", true);
  block.dir = block.translate ? directionOf(block.textContent) : "ltr";
  return block;
}

export class Card {
  constructor(send) {
    this.send = send;
    this.page = null;
    /** The JSON of each block that is shown. */
    this.blocks = [];
    keepFocusOut(element("card"));
  }

  /** `card` is null if there is none. `link` leads to its lesson. */
  show(card, link) {
    const root = element("card");
    const hadFocus = root.contains(document.activeElement);
    this.fill(card, link);
    const hasFocus = !root.hidden && root.contains(document.activeElement);
    if (!hadFocus || hasFocus) return;
    // The button that had the focus is gone, as an answer is once it has been given.
    const onward = root.hidden ? null : root.querySelector(".primary");
    if (onward) onward.focus({ preventScroll: true });
    else focusScreen();
  }

  fill(card, link) {
    element("card").hidden = card === null;
    element("heading").hidden = card === null;
    element("progress").hidden = card === null || card.pageCount < 2;
    if (card === null) return;
    setText(element("chapter"), card.chapter ? `${card.chapter} › ` : "");
    setText(element("lesson-title"), card.lessonTitle);
    setText(element("card-title"), card.title);
    element("card-title").dir = directionOf(card.title);
    showButtons(element("answers"), card.answers, this.send);
    card.answers.forEach(([, label], position) => (element("answers").children[position].dir = directionOf(label)));
    showButtons(element("card-buttons"), card.buttons, this.send);
    const changed = this.showBlocks(card.blocks);
    const page = `${card.lessonTitle} ${card.pageNumber}/${card.pageCount}`;
    if (page !== this.page) {
      this.showProgress(card, link);
      element("story").scrollTop = 0;
    } else {
      this.reveal(changed.find((block) => block.matches(".hint, .verdict")));
    }
    this.page = page;
  }

  /** Returns the new elements. The others are left alone, so that they stay selected or translated. */
  showBlocks(blocks) {
    const parent = element("blocks");
    const before = this.blocks;
    this.blocks = blocks.map((block) => JSON.stringify(block));
    while (parent.children.length > blocks.length) parent.lastChild.remove();
    return blocks.flatMap((block, position) => {
      if (before[position] === this.blocks[position]) return [];
      const node = createBlock(block);
      if (position < before.length) parent.children[position].replaceWith(node);
      else parent.append(node);
      return [node];
    });
  }

  /** Unlike scrollIntoView, this does not scroll the page around a frame. */
  reveal(block) {
    if (block) element("story").scrollTop = block.offsetTop;
  }

  showProgress({ pageNumber, pageCount }, link) {
    setText(element("page-number"), `${pageNumber} of ${pageCount}`);
    const dots = Array.from({ length: pageCount }, (_, position) => {
      const number = position + 1;
      const dot = create("a", { className: number <= pageNumber ? "read" : "", title: `Page ${number}`, tabIndex: -1 });
      dot.href = link ? `${link}/${number}` : "#";
      // Following the link would open the lesson anew, and forget the reader's answers.
      dot.onclick = (event) => {
        if (event.ctrlKey || event.metaKey) return;
        event.preventDefault();
        this.send("page", number);
        focusScreen();
      };
      return dot;
    });
    element("dots").replaceChildren(...dots);
  }
}

import { create, cssColor } from "./dom.js";

/** Sources/Apps/WebScreen/CardEncoder.swift describes a span. */
export function createSpan([text, color, background, isBold]) {
  if (color === null && background === null && !isBold) return text;
  const span = create(isBold ? "b" : "span", {}, text);
  if (color !== null) span.style.color = cssColor(color);
  if (background !== null) span.style.background = cssColor(background);
  return span;
}

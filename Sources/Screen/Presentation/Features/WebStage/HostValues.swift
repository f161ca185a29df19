import TerminalUI

/// Where keys go.
package enum InputMode: String, Sendable {
  case main, dialog
  /// Keys are text for a prompt.
  case typing
}

/// A part of the last frame, and what the pointer does there.
package struct PointerArea: Hashable, Sendable {
  package enum Use: Int, Sendable {
    case inert, clickable, draggable
  }

  package let rect: Rect
  package let use: Use

  init(_ hit: HitArea) {
    rect = hit.rect
    switch hit.target {
    case .timeline: use = .draggable
    case .pane, .beside, .nothing: use = .inert
    default: use = .clickable
    }
  }
}

/// A format for a picture or a recording of the screen.
package enum PictureFormat: String, Hashable, Sendable, CaseIterable {
  case asciicast
  case svg
  case text

  /// Whether the format can export a single part of the screen, such as the logs.
  package var hasParts: Bool { self != .asciicast }

  package var help: String {
    switch self {
    case .asciicast: "a recording of the run for asciinema, with chapter markers"
    case .svg: "this screen as a picture"
    case .text: "this screen as text"
    }
  }
}

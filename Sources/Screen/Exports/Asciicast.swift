import TextFormats

/// A terminal recording in asciinema's format, version 2: a header, then one line per output or marker.
package struct Asciicast: Hashable, Sendable {
  package struct Event: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
      /// Text for the terminal, including escape sequences.
      case output(String)
      /// A labelled position that an asciicast player can jump to.
      case marker(String)
    }

    package var atMilliseconds: Int
    package var kind: Kind

    package init(atMilliseconds: Int, _ kind: Kind) {
      self.atMilliseconds = atMilliseconds
      self.kind = kind
    }
  }

  package var width: Int
  package var height: Int
  package var title: String
  package private(set) var events: [Event] = []

  package init(width: Int, height: Int, title: String) {
    self.width = width
    self.height = height
    self.title = title
  }

  /// Appends an event. If its timestamp is earlier than the previous event's, the previous event's timestamp is used instead.
  package mutating func add(_ event: Event) {
    events.append(Event(atMilliseconds: max(event.atMilliseconds, events.last?.atMilliseconds ?? 0), event.kind))
  }

  /// The contents of the file. The header has no timestamp, so the same run always produces the same bytes.
  package var text: String {
    let header: String = JSONText.object([
      ("version", "2"), ("width", "\(width)"), ("height", "\(height)"), ("title", JSONText.string(title)),
      ("env", JSONText.object([("TERM", JSONText.string("xterm-256color"))])),
    ])
    return ([header] + events.map(Self.line(of:))).map { $0 + "\n" }.joined()
  }

  private static func line(of event: Event) -> String {
    let digits = String(event.atMilliseconds % 1000)
    let time: String = "\(event.atMilliseconds / 1000)." + String(repeating: "0", count: 3 - digits.count) + digits
    return switch event.kind {
    case .output(let text): JSONText.array([time, "\"o\"", JSONText.string(text)])
    case .marker(let label): JSONText.array([time, "\"m\"", JSONText.string(label)])
    }
  }
}

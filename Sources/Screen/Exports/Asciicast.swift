import TextFormats

/// A terminal recording in asciinema's format, version 2: a header, then one line per output or marker.
public struct Asciicast: Hashable, Sendable {
  public struct Event: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
      /// Text for the terminal, including escape sequences.
      case output(String)
      /// A labelled position that an asciicast player can jump to.
      case marker(String)
    }

    public var atMilliseconds: Int
    public var kind: Kind

    public init(atMilliseconds: Int, _ kind: Kind) {
      self.atMilliseconds = atMilliseconds
      self.kind = kind
    }
  }

  public var width: Int
  public var height: Int
  public var title: String
  public private(set) var events: [Event] = []

  public init(width: Int, height: Int, title: String) {
    self.width = width
    self.height = height
    self.title = title
  }

  /// Appends an event. If its timestamp is earlier than the previous event's, the previous event's timestamp is used instead.
  public mutating func add(_ event: Event) {
    events.append(Event(atMilliseconds: max(event.atMilliseconds, events.last?.atMilliseconds ?? 0), event.kind))
  }

  /// The contents of the file. The header has no timestamp, so the same run always produces the same bytes.
  public var text: String {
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

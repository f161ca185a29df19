import Simulation

extension ComparedMode {
  /// The label of a bar, or of a row in a report.
  package var name: String {
    switch self {
    case .classic: "classic Raft"
    case .paper: "Fast Raft"
    case .directOnly: "direct only"
    case .custom: "your settings"
    case .eager, .tuned, .acks, .direct, .recommended: rawValue
    }
  }

  /// The name within a sentence.
  package var phrase: String {
    switch self {
    case .directOnly: "direct commits alone"
    case .recommended: "the recommended settings"
    default: name
    }
  }

  /// Such as `classic Raft wins` or `the recommended settings win`.
  func says(_ verb: String) -> String { "\(phrase) \(inflecting(verb))" }

  func inflecting(_ verb: String) -> String { isProtocol ? verb + "s" : verb }

  /// Such as `in classic Raft`.
  var circumstance: String { (isProtocol ? "in " : "with ") + phrase }

  /// Whether it is named after a protocol, and not after some settings.
  private var isProtocol: Bool { self == .classic || self == .paper }
}

extension String {
  /// The text with a capital letter at its start.
  var asOpening: String { prefix(1).uppercased() + dropFirst() }
}

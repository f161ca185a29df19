import ClusterView

/// A semantic colour. The raw value is its name in the built-in themes and in the pages' style sheet.
package enum SemanticColor: String, Hashable, Sendable, CaseIterable {
  case text, quiet, frame, leader, conflict, election, committed, rival
  case rival2 = "rival-2"
  case term5 = "term-5"
  case selfApproved = "self"

  init(_ purpose: MessageView.Purpose, colourNumber: Int) {
    switch purpose {
    case .fastTrack: self = [.selfApproved, .rival, .rival2, .text, .term5][colourNumber % ValueColour.count]
    case .replication: self = .leader
    case .election: self = .election
    case .other: self = .text
    }
  }

  init(_ tone: Headline.Tone) {
    switch tone {
    case .neutral: self = .text
    case .fastTrack: self = .selfApproved
    case .replication: self = .leader
    case .election: self = .election
    case .commit: self = .committed
    case .fault, .violation: self = .conflict
    }
  }
}

extension MessageView.Content {
  var ink: SemanticColor { SemanticColor(purpose, colourNumber: colourNumber) }

  /// The message's summary followed by its detail, such as `append x, index 2`.
  var fullText: String { detail.isEmpty ? summary : "\(summary), \(detail)" }
}

extension SequenceNote.Kind {
  /// The symbol and colour for this kind of note. The symbols match those in the terminal's sequence diagram.
  var look: (mark: String, ink: SemanticColor) {
    switch self {
    case .request: ("+", .text)
    case .timeout: ("!", .election)
    case .elected: ("★", .leader)
    case .decision: ("◆", .leader)
    case .commit: ("✓", .committed)
    case .crash, .cut: ("×", .conflict)
    case .restart, .heal: ("↑", .text)
    case .violation: ("!!", .conflict)
    case .other: ("·", .text)
    }
  }
}

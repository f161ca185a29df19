/// What a ``LargeStepWalk`` can do between two elections. These are the macro steps of `fastraft explore`, for several nodes at once.
enum LargeStep: Hashable, Sendable {
  /// One of the actions of an ``OnwardSearch``.
  case action(OnwardChoice.Kind)
  /// A proposal reaches some nodes.
  case spreadProposal
  /// A leader stops waiting for votes.
  case decide
  /// Some followers get a leader's log, or a part of it.
  case replicate
  /// Any message arrives, however old it is.
  case deliver
  /// A client reads at a leader, and some followers confirm its leadership.
  case read
  case compact, heal

  /// A step is listed as often as it should be drawn.
  static let ofHealthyNodes: [LargeStep] = Array(repeating: .spreadProposal, count: 7) + [.replicate, .replicate, .decide]
  static let withFaults: [LargeStep] = ofHealthyNodes + faults + [.replicate, .action(.propose)]
  static let withReadsAndChanges: [LargeStep] = [
    .spreadProposal, .spreadProposal, .spreadProposal, .replicate, .replicate, .replicate, .read, .read, .action(.change),
    .action(.propose),
  ]

  private static let faults: [LargeStep] = [.deliver, .deliver, .action(.crash), .action(.crash), .action(.restart), .compact, .heal]
}

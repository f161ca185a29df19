/// A way in which a ``RandomWalk`` departs from what playing would do.
enum Disturbance: Hashable, Sendable {
  /// The worst that a schedule may do to the cluster, mildest first.
  enum Severity: CaseIterable, Hashable, Sendable {
    case reordering, loss, crash
  }

  /// One of the steps of an ``OnwardSearch``.
  case step(OnwardChoice.Kind)
  case delayMessages, heal
  case dropMessages, duplicateMessage, isolateNode
  /// A node crashes before its last messages have left.
  case crashSender

  /// A disturbance is listed as often as it should be drawn.
  static func all(upTo severity: Severity) -> [Disturbance] {
    switch severity {
    case .reordering: reorderings
    case .loss: reorderings + losses
    case .crash: reorderings + losses + crashes
    }
  }

  private static let reorderings: [Disturbance] = [
    .step(.propose), .step(.propose), .step(.propose), .step(.campaign), .step(.campaign), .step(.campaign), .step(.deliver),
    .step(.deliver), .delayMessages, .delayMessages, .step(.restart), .step(.restart), .heal, .heal, .step(.read), .step(.change),
  ]
  private static let losses: [Disturbance] = [.dropMessages, .dropMessages, .dropMessages, .duplicateMessage, .isolateNode]
  private static let crashes: [Disturbance] = [.step(.crash), .step(.crash), .step(.crash), .crashSender, .crashSender]
}

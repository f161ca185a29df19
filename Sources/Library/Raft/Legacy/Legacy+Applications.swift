/// Up to release 0.11, in how a node treats its application.
extension Legacy {
  /// A node runs on after a heartbeat has proved that it has lost acknowledged state, and its leader resends without pause (rule D6).
  package var overlooksLostState: Bool { release <= .release11 }

  /// The first `Ready` delivers the unwritten bootstrap, whose last entry has no mark (rule D7).
  @inline(__always)
  var foundsInOneReady: Bool { release <= .release11 }

  /// A membership change counts as applied when the apply thread responds, even if the node has not been given it (rule D3).
  @inline(__always)
  var appliesChangesOnResponse: Bool { release <= .release11 }

  /// The leader sends a snapshot that names no voters, or that ends before its log begins.
  var sendsUnusableSnapshots: Bool { release <= .release11 }

  /// Up to release 0.11, a node halted if its application left a membership change unapplied for 100 election timeouts. Returns the reason
  /// for that halt, or nil.
  func haltReason(forChangeAt index: LogIndex, unansweredTimeouts: Int) -> String? {
    let timeoutsMax: Int = 100
    guard release <= .release11, unansweredTimeouts >= timeoutsMax else { return nil }
    return "the membership change at index \(index) was never passed to applyConfChange; "
      + "pass every change that a Ready delivers, with node 0 to cancel it"
  }
}

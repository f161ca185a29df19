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

/// Up to release 0.12, in how a node treats its application.
extension Legacy {
  /// The node recognizes no repeated forward, numbers no read, times no snapshot and checks no storage. A real node did that outside of
  /// what it recorded, and a simulated one did without.
  @inline(__always)
  package var keepsNoBooks: Bool { release <= .release12 }

  /// The numbers of forwarded proposals follow from the start count, and wait until that is on disk (rule D4).
  @inline(__always)
  var numbersForwardsByStartCount: Bool { release <= .release12 && !forwardsWithoutNumbers }

  /// A heartbeat does not name the term of its commit index, and a node does not store that it has lost state (rule D6).
  @inline(__always)
  var trustsHeartbeats: Bool { release <= .release12 }

  /// A bootstrap erases the vote, its bytes depend on how the node writes, and a follower may commit a part of it (rule D7).
  var foundsUnchecked: Bool { release <= .release12 }

  /// The application can reject the library's own changes, and nothing corrects the membership that it restarts with (rule D8).
  var leavesMembershipToApplication: Bool { release <= .release12 }
}

/// Up to release 0.13, in how a node treats its application.
extension Legacy {
  /// A node reports that it has halted before the application has stored that it has lost state (rule D6).
  var haltsBeforeLossIsStored: Bool { release <= .release13 }

  /// A node takes a `MemoryStorage` that was rebuilt, and so has no notes, for proof that no change was rejected (rule D8).
  var trustsRebuiltStorage: Bool { release <= .release13 }

  /// After any report about a snapshot, a leader expects one for every transfer (rule D10).
  package var expectsEveryReport: Bool { release <= .release13 }

  /// A node takes a message that is addressed to another ID (rule D12).
  var takesAnyMessage: Bool { release <= .release13 }
}

/// The result of a linearizability check.
package enum LinearizabilityVerdict: Hashable, Sendable {
  /// The operations have a sequential order that is consistent with real time and with the result of every read.
  case linearizable
  /// No sequential order of the operations is consistent with both real time and the results of the reads.
  case violated
  /// The search reached its step limit without finding an answer.
  case undecided
}

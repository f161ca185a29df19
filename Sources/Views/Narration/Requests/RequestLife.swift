import ClusterView
import Explanations
import Raft
import Simulation

/// What happened to a write, a read or a membership change, up to the end of the run's branch.
package struct RequestLife: Sendable {
  /// The number of the event that made the request.
  package typealias ID = Int

  package struct Step: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
      case progress, rival, fault, repair, election, commit, answer, loss
    }

    package var event: Int
    /// The time since the request.
    package var microseconds: UInt64
    package let kind: Kind
    /// Such as `S2 proposes it for index 2`.
    package var text: String
  }

  package struct Wait: Hashable, Sendable {
    /// The position of the step that it is listed under. It can last beyond later steps.
    package var step: Int
    package var events: ClosedRange<Int>
    package var microseconds: UInt64
    /// Such as `there is no leader`.
    package var cause: String
    /// Whether messages were simply on their way.
    package var isTravel: Bool
    /// Whether it took longer than any of the request's ordinary message delays.
    package var isNotable: Bool

    package var text: String { "for \(durationText(microseconds)), \(cause)" }
  }

  package let id: ID
  /// Such as `‘x’` or `the read of ‘k’`.
  package let name: String
  /// The node that got the request.
  package let node: NodeID
  /// Its row in the results. A membership change has none.
  package let row: Int?
  /// In order. Several steps can share an event.
  package var steps: [Step] = []
  /// In order. They add up to the time until the answer, the loss or the end of the branch.
  package var waits: [Wait] = []
  /// What the request is waiting for at the end of the branch. Nil if it is answered or lost.
  package var pending: RequestStatus?
  /// Its own messages, and those of the rivals and elections that affected it.
  package var messages: Set<MessageNumber> = []
  /// The indexes that it has had, in order.
  package var indexes: [LogIndex] = []
  /// The values that competed with it for an index.
  package var rivals: [EntryValue] = []

  /// A position in `waits`. Nil if none is notable.
  package var longestWait: Int? {
    waits.indices.filter { waits[$0].isNotable }.max { waits[$0].microseconds < waits[$1].microseconds }
  }
}

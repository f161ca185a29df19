import Foundation
import Raft

struct ServerOptions {
  /// The points in the `Ready` loop at which the tests crash a server.
  enum Step: CaseIterable { case received, persisted, sent, restored, applied, saved, advanced, compacted }

  var directory: URL
  /// The cluster's first members. This list is the same on every node, and never changes.
  var founders: [NodeID] = [1, 2, 3]
  var usesFastTrack: Bool = true
  /// Whether the state machine has its own file. If not, it restarts from the latest snapshot.
  var isDurable: Bool = false
  /// These are small so that a short run takes snapshots. Use thousands in production.
  var entriesPerSnapshot: LogIndex = 10
  var leadingEntries: Int = 4
  /// Whether the network loses a message without telling its sender. Only the tests set it.
  var loses: @Sendable () -> Bool = { false }
  /// Called after each step. Only the tests set it.
  var reached: @Sendable (Step, NodeID) throws -> Void = { _, _ in }
}

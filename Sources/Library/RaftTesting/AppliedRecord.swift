import Raft

/// Records what the nodes in a conformance test have applied. The first node to apply an index defines the expected entry and state for all
/// others.
struct AppliedRecord {
  /// A failure that ends the test run.
  struct Flaw: Error {
    let kind: StateMachineFlaw.Kind
    let node: NodeID
    let detail: String
  }

  private var payloads: [LogIndex: [UInt8]] = [:]
  private var states: [LogIndex: [UInt8]] = [:]
  /// The highest index applied by any node.
  private(set) var lastIndex: LogIndex = 0

  /// Checks an applied entry and the resulting state against those of the other nodes.
  mutating func note(_ entry: Entry, state: [UInt8], by node: NodeID) throws(Flaw) {
    lastIndex = max(lastIndex, entry.index)
    if let payload = payloads[entry.index], payload != entry.data {
      throw Flaw(kind: .entriesDiffer, node: node, detail: "another node applied a different entry at index \(entry.index)")
    }
    payloads[entry.index] = entry.data
    try compare(state, at: entry.index, by: node, .statesDiffer)
    states[entry.index] = state
  }

  /// Checks that a state restored from a snapshot equals the state that was snapshotted.
  func compareRestored(_ state: [UInt8], at index: LogIndex, by node: NodeID) throws(Flaw) {
    try compare(state, at: index, by: node, .snapshotDiffers)
  }

  /// Formats a state for an error message, truncating it if it is long.
  private static func text(of state: [UInt8]) -> String {
    "\"" + String(decoding: state.prefix(60), as: UTF8.self) + (state.count > 60 ? "…\" (\(state.count) bytes)" : "\"")
  }

  private func compare(_ state: [UInt8], at index: LogIndex, by node: NodeID, _ kind: StateMachineFlaw.Kind) throws(Flaw) {
    guard let other = states[index], other != state else { return }
    throw Flaw(kind: kind, node: node, detail: "the state at index \(index) is \(Self.text(of: state)), expected \(Self.text(of: other))")
  }
}

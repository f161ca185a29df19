import Raft

/// The replicated state machine: a key-value store with client sessions for deduplicating requests.
///
/// Its state is persisted atomically with its applied index, as in real stores. This is the harder case for the fast track, because after a
/// crash the application may be ahead of the durable commit index (rule R15). A cluster can instead be configured so that the application
/// loses its state in a crash and restarts from the latest snapshot.
package struct Application: Hashable, Sendable {
  package private(set) var appliedIndex: LogIndex = 0
  /// The stored pairs, sorted by key.
  package private(set) var pairs: [KeyValue] = []
  /// A running checksum of all applied entries. It must be equal on all nodes at the same index.
  package private(set) var history: UInt64 = 0
  private(set) var sessions: [ClientSession] = []

  /// Creates a placeholder for the application of a real node that is replayed from a recording. Recordings omit application state.
  init(unknownAt index: LogIndex) {
    appliedIndex = index
    history = Self.unknownHistory
  }

  /// The sentinel `history` value for an application whose earlier entries are unknown.
  static let unknownHistory = UInt64.max

  package init() {}

  init(appliedIndex: LogIndex, history: UInt64, pairs: [KeyValue], sessions: [ClientSession]) {
    self.appliedIndex = appliedIndex
    self.history = history
    self.pairs = pairs
    self.sessions = sessions
  }

  /// Advances the applied index without interpreting the entry. Used when replaying a real node, whose commands are opaque.
  mutating func skip(_ entry: Entry) -> Effect {
    appliedIndex = entry.index
    return .foreign
  }

  package func value(of key: String) -> String? {
    pairs.first { $0.key == key }?.value
  }

  /// Applies a committed entry. The checksum omits the entry's term, which may differ between nodes after a fast commit (rule R15).
  package mutating func apply(_ entry: Entry) -> Effect {
    appliedIndex = entry.index
    if history != Self.unknownHistory {
      var digest = RunningChecksum(history)
      digest.combine(entry.index)
      digest.combine(UInt64(entry.kind.rawValue))
      digest.combine(bytes: entry.data)
      history = digest.value
    }
    guard entry.kind == .normal, !entry.data.isEmpty else { return .none }
    guard let command = ApplicationCommand(decoding: entry.data) else { return .foreign }
    return perform(command)
  }

  private mutating func perform(_ command: ApplicationCommand) -> Effect {
    guard accept(command) else { return .duplicate(command.request) }
    switch command.operation {
    case .record(let value): return .recorded(value)
    case .put(let key, let value):
      let pair = KeyValue(key: key, value: value)
      let position = pairs.firstIndex { $0.key >= key } ?? pairs.count
      if position < pairs.count && pairs[position].key == key {
        pairs[position] = pair
      } else {
        pairs.insert(pair, at: position)
      }
      return .stored(pair)
    }
  }

  private mutating func accept(_ command: ApplicationCommand) -> Bool {
    let client = command.request.client
    let position = sessions.firstIndex { $0.client >= client } ?? sessions.count
    if position == sessions.count || sessions[position].client != client {
      sessions.insert(ClientSession(client: client), at: position)
    }
    return sessions[position].accept(command.request.number)
  }
}

extension Application: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(appliedIndex)
    // It is enough to encode `history`, the checksum of the applied entries, because those entries determine the key-value pairs and the
    // client sessions.
    encoder.encode(history)
  }
}

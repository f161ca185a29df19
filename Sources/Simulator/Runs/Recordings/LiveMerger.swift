import Raft
import RaftRecording
import Simulation

/// Merges the recording streams from the nodes of a live cluster into one sequence of events, in causal order.
///
/// It has no clock and does no I/O. The caller passes in the received bytes and the current time, in microseconds from any monotonic clock.
package struct LiveMerger: Sendable {
  /// How long to wait for a silent node, in microseconds, before merging the other nodes' streams without it.
  private static let silenceTimeout: UInt64 = 1_000_000
  /// How long to collect events before showing any, in microseconds. This time is used to measure the nodes' tick interval.
  private static let warmUpTime: UInt64 = 500_000
  /// How long to wait for the remaining nodes' stream headers after the first header arrives, in microseconds.
  private static let beginningTimeMax: UInt64 = 2_000_000
  /// How long to keep trying to connect while no node has responded, in microseconds.
  private static let connectTimeout: UInt64 = 5_000_000
  /// How long a connected node may stay silent while sending its initial state, in microseconds. A large state is slow to serialize.
  private static let stateTimeout: UInt64 = 60_000_000

  /// The connection to one node.
  private struct Source {
    let name: String
    /// The bytes of the stream header received so far, or nil once the whole header has been parsed.
    var header: [UInt8]? = []
    var node: NodeID?
    var heardAt: UInt64 = 0
    /// When the current connection was opened, or nil if there is none.
    var connectedAt: UInt64?
  }

  private var sources: [Source]
  private var merge: RecordingMerge?
  private var steps = RecordedSteps()
  /// The configuration from the latest stream header on each connection, keyed by index in `sources`.
  private var kinds: [Int: RecordedNodeTraits] = [:]
  private var startedAt: UInt64?
  /// How many inputs were missed while connections were down.
  package private(set) var missingInputCount: UInt64 = 0
  private var newestTime: UInt64 = 0
  /// Whether received input is still waiting to be processed. While it is, the caller should stop reading from the connections. That is
  /// safe because nodes never block on a slow observer.
  package private(set) var isBehind = false
  /// The smallest difference so far between the time an event was received and its recorded timestamp. This is an estimate of the offset
  /// between the two clocks.
  private var delayMin = Int64.max

  /// Creates a merger with one connection for each name. The names identify the nodes in error messages.
  package init(names: [String]) { sources = names.map { Source(name: $0) } }

  /// Records that the node with index `source` has accepted a connection.
  package mutating func connect(_ source: Int, at now: UInt64) {
    sources[source].connectedAt = now
    sources[source].heardAt = now
  }

  /// Returns whether the caller should keep waiting for ``run(at:)`` to return a run. `now` must be the time since the first connection
  /// attempt.
  package func isWorthWaiting(at now: UInt64) -> Bool {
    if startedAt != nil || now < Self.connectTimeout { return true }
    return sources.contains { ($0.connectedAt ?? .max) < Self.connectTimeout && now < $0.heardAt + Self.stateTimeout }
  }

  /// Processes bytes received from a node.
  ///
  /// - Returns: False if the rest of the stream cannot be processed. The caller must reconnect so that the node resends its full state.
  /// - Throws: If the node cannot be displayed at all.
  package mutating func take(_ bytes: [UInt8], from source: Int, at now: UInt64) throws -> Bool {
    sources[source].heardAt = now
    guard sources[source].header != nil else {
      return merge?.changeStream(of: sources[source].node ?? noNode) { $0.append(bytes) } ?? false
    }
    sources[source].header?.append(contentsOf: bytes)
    let name = sources[source].name
    let recording: Recording?
    do throws(RecordingError) { recording = try Recording(stream: sources[source].header ?? [], name: name) } catch {
      throw OpenedRecordings.Problem(description: "\(name) \(error)")
    }
    if let recording { try begin(recording, from: source, at: now) }
    return true
  }

  private mutating func begin(_ recording: Recording, from source: Int, at now: UInt64) throws {
    let id = recording.header.config.id
    let all: [Int: RecordedNodeTraits] = kinds.merging([source: RecordedNodeTraits(recording.header)]) { $1 }
    _ = try RecordedNodeTraits.settings(for: Array(all.values))
    kinds = all
    if merge == nil { merge = try RecordingMerge([recording]) } else { try merge?.add(recording) }
    sources[source].header = nil
    sources[source].node = id
    if startedAt == nil { startedAt = now }
  }

  /// Records that a connection has closed or failed. The caller may reconnect later.
  package mutating func lose(_ source: Int, because reason: String) {
    if sources[source].header == nil, let node = sources[source].node {
      _ = merge?.changeStream(of: node) { $0.end(because: reason) }
    }
    sources[source].header = []
    sources[source].connectedAt = nil
  }

  /// Returns an empty run with the live cluster's settings, or nil if the settings are not known yet.
  package func run(at now: UInt64) -> Run? {
    guard let startedAt, now >= startedAt + Self.warmUpTime, hasBegun(at: now) else { return nil }
    guard var settings = try? RecordedNodeTraits.settings(for: kinds.sorted { $0.key < $1.key }.map { $0.value }) else { return nil }
    if let tick = steps.tickMicroseconds { settings.tickMicroseconds = tick }
    return Run(settings: settings)
  }

  private func hasBegun(at now: UInt64) -> Bool {
    guard let startedAt else { return false }
    return sources.allSatisfy { $0.node != nil } || now >= startedAt + Self.beginningTimeMax
  }

  /// Returns the next events whose position in the merged order is final.
  /// - Parameter countMax: The maximum number of recorded inputs to process. This bounds how long the call takes.
  package mutating func events(at now: UInt64, countMax: Int = 200) -> [RecordedStep] {
    isBehind = false
    guard hasBegun(at: now) else { return [] }
    for source in sources where source.header == nil && now > source.heardAt + Self.silenceTimeout {
      if let node = source.node { merge?.silent.insert(node) }
    }
    for count in 1...countMax {
      guard let step = merge?.next() else { break }
      isBehind = count == countMax
      steps.add(step)
      if case .begins(_, .afterGap(let missing?)) = step.event { missingInputCount += missing }
      newestTime = step.time
      delayMin = min(delayMin, Int64(now) - Int64(step.time))
    }
    return steps.takeSettled()
  }

  /// The track, fast or classic, that each connected server currently uses for its proposals, and why.
  package var trackReports: [NodeID: TrackReport] { merge?.trackReports ?? [:] }

  /// Returns how far the newest processed event lags behind the live cluster, in microseconds.
  package func lag(at now: UInt64) -> UInt64 { delayMin == .max ? 0 : UInt64(max(Int64(now) - Int64(newestTime) - delayMin, 0)) }
}

import Platform
import Presentation
import RaftRecording
import Runs
import Simulation

/// Reads the streams of running nodes and turns them into events.
struct LiveFeed {
  /// The maximum number of reads from one connection in one poll, so that receiving a large state doesn't freeze the screen.
  private static let readCountMax: Int = 16
  /// The interval between progress reports while the nodes send their state, in microseconds.
  private static let progressInterval: UInt64 = 5_000_000

  /// How long to wait for nodes that this program has started, in microseconds.
  private static let startTimeout: UInt64 = 60_000_000

  /// The cluster, if this program has started it. Its nodes may be slow to listen on a busy machine.
  var ownCluster: ServedCluster?
  /// Whether the screen can send fault commands to the nodes.
  var acceptsFaults: Bool = false
  private var connections: [NodeConnection]
  private var merger: LiveMerger
  private let start: ContinuousClock.Instant = .now
  /// The reason why each connection was last closed, keyed by its index in `connections`.
  private var failures: [Int: String] = [:]
  /// The number of bytes that the last poll read.
  private var polledByteCount: Int = 0

  /// Creates a feed. The connections are opened when it is first polled.
  ///
  /// - Parameters:
  ///   - addresses: The nodes' observer ports.
  ///   - certificates: The TLS options for `fastraft-node`, if the nodes require TLS.
  /// - Throws: ``Failure`` if an address is invalid.
  init(addresses: [String], certificates: [String]? = nil) throws {
    let relay = try certificates.map { (program: try NodeExecutable.path(for: "attach with certificates"), options: $0) }
    connections = try addresses.map { NodeConnection(to: try HostAddress($0), through: relay) }
    merger = LiveMerger(names: addresses)
  }

  private var now: UInt64 { UInt64((ContinuousClock.now - start) / .microseconds(1)) }

  /// Polls the connections and returns the events that have arrived since the last call.
  ///
  /// - Throws: ``Failure`` if the nodes cannot be shown as one cluster.
  mutating func events() throws -> [RecordedStep] {
    polledByteCount = 0
    if !merger.isBehind { for position in connections.indices { try read(position) } }
    return merger.events(at: now)
  }

  /// Whether more input is probably waiting, so that the caller should poll again at once.
  var isBehind: Bool { merger.isBehind || polledByteCount >= 1 << 16 }

  private mutating func read(_ position: Int) throws {
    for _ in 0..<Self.readCountMax {
      switch connections[position].poll(at: now) {
      case .nothing: return
      case .connected: return merger.connect(position, at: now)
      case .bytes(let bytes): try take(bytes, from: position)
      case .ended(let reason): return lose(position, because: reason)
      }
    }
  }

  private mutating func take(_ bytes: [UInt8], from position: Int) throws {
    failures[position] = nil
    polledByteCount += bytes.count
    do {
      if try merger.take(bytes, from: position, at: now) { return }
      lose(position, because: "its stream cannot be replayed")
      connections[position].restart(at: now)
    } catch {
      lose(position, because: "\(error)")
      connections[position].restart(at: now)
      throw Failure.unusable("\(error)")
    }
  }

  private mutating func lose(_ position: Int, because reason: String) {
    merger.lose(position, because: reason)
    failures[position] = reason
  }

  /// Waits until the nodes have sent enough of their state for the cluster to be shown.
  ///
  /// - Returns: the run with the events so far.
  /// - Throws: ``Failure`` if no node responds.
  mutating func begin() throws -> Run {
    var steps: [RecordedStep] = []
    var byteCount: Int = 0
    var reportAt: UInt64 = Self.progressInterval
    while merger.isWorthWaiting(at: now) || isOwnClusterStarting {
      if now > reportAt + 1_000_000 {
        Output.error("fastraft: waiting for the nodes to send their state; \(byteCount / 1_000_000) MB so far")
        reportAt = now + Self.progressInterval
      }
      steps += try events()
      byteCount += polledByteCount
      if var run: Run = merger.run(at: now) {
        for step in steps { run.follow(step) }
        return run
      }
      if !isBehind { usleep(10_000) }
    }
    let reasons: [String] = connections.indices.map { "\(connections[$0].address.text): \(failures[$0] ?? "timed out")" }
    throw ownCluster?.failure ?? Failure.unusable("cannot observe any node: " + reasons.joined(separator: "; "))
  }

  private var isOwnClusterStarting: Bool { now < Self.startTimeout && ownCluster?.isRunning == true }

  var state: LiveState {
    var state = LiveState(
      lagMilliseconds: Int(merger.lag(at: now) / 1000), missingInputCount: merger.missingInputCount, acceptsFaults: acceptsFaults)
    state.trackReports = merger.trackReports
    return state
  }
}

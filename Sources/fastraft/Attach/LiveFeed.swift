import Platform
import Presentation
import RaftSession
import RaftSimulation

/// What nodes that run tell, from their connections to the screen.
struct LiveFeed {
  /// How long nodes have time to appear, in microseconds.
  private static let beginningTimeMax: UInt64 = 5_000_000

  /// Whether the nodes take orders from whoever watches.
  var takesOrders = false
  private var connections: [NodeConnection]
  private var session: LiveSession
  private let start = ContinuousClock.now
  /// Why a node is not there, by its place.
  private var troubles: [Int: String] = [:]

  /// - Parameters:
  ///   - addresses: the nodes' ports for observers.
  ///   - certificates: options of `fastraft-node`, where the nodes ask for certificates.
  /// - Throws: ``Failure`` for an address that is none.
  init(addresses: [String], certificates: [String]? = nil) throws {
    let relay = try certificates.map { (program: try NodeExecutable.path(for: "attach with certificates"), options: $0) }
    connections = try addresses.map { NodeConnection(to: try HostAddress($0), through: relay) }
    session = LiveSession(names: addresses)
  }

  private var now: UInt64 { UInt64((ContinuousClock.now - start) / .microseconds(1)) }

  /// What has happened since the last call.
  ///
  /// - Throws: ``Failure`` for nodes that cannot be shown together.
  mutating func events() throws -> [RecordedStep] {
    let now = now
    if !session.isBehind { for position in connections.indices { try listen(position, at: now) } }
    return session.events(at: now)
  }

  /// Whether more has come than the last events.
  var isBehind: Bool { session.isBehind }

  private mutating func listen(_ position: Int, at now: UInt64) throws {
    switch connections[position].look(at: now) {
    case .nothing: break
    case .bytes(let bytes):
      troubles[position] = nil
      do {
        if try session.take(bytes, from: position, at: now) { return }
        lose(position, because: "what it has told makes no sense")
        connections[position].restart(at: now)
      } catch {
        lose(position, because: "\(error)")
        connections[position].restart(at: now)
        throw Failure.unusable("\(error)")
      }
    case .ended(let reason): lose(position, because: reason)
    }
  }

  private mutating func lose(_ position: Int, because reason: String) {
    session.lose(position, because: reason)
    troubles[position] = reason
  }

  /// Waits until the cluster can be shown.
  ///
  /// - Returns: the run with what has happened so far.
  /// - Throws: ``Failure`` where no node is there in time.
  mutating func begin() throws -> Run {
    var events: [RecordedStep] = []
    while now < Self.beginningTimeMax {
      events += try self.events()
      if var run = session.run(at: now) {
        for event in events { run.follow(event) }
        return run
      }
      usleep(10_000)
    }
    let reasons = connections.indices.map { "\(connections[$0].address.text) \(troubles[$0] ?? "says nothing")" }
    throw Failure.unusable("no node can be observed: " + reasons.joined(separator: "; "))
  }

  /// What is known beside the events.
  var state: LiveState {
    LiveState(lagMilliseconds: Int(session.lag(at: now) / 1000), missingInputCount: session.missingInputCount, takesOrders: takesOrders)
  }
}

import Raft
import Runs
import Simulation

/// The futures of one state: what happens if nothing is done, and after each repair that has been tried.
///
/// It keeps them, so further questions about the state cost little.
struct FaultExperiment {
  let cluster: Cluster
  private var futures: [[Input]: Future] = [:]

  init(_ cluster: Cluster) { self.cluster = cluster }

  /// The future that begins with these inputs.
  subscript(after inputs: [Input]) -> Future {
    get { futures[inputs] ?? Future(cluster, after: inputs) }
    set { futures[inputs] = newValue }
  }

  /// The first tick at whose end a condition holds after some inputs. Nil if it does not hold soon.
  mutating func firstTick(after inputs: [Input], atMost limit: Int? = nil, where holds: (Cluster) -> Bool) -> Future.Moment? {
    self[after: inputs].firstTick(atMost: limit, where: holds)
  }

  /// Where the messages and writes lead before any timer fires. Nil if there are too many to tell.
  mutating func deliveries(after inputs: [Input] = []) -> (events: [EventRecord], end: Cluster)? {
    guard !cluster.isTooBusyToSearch, let end = firstTick(after: inputs, atMost: 0, where: { $0.awaitsTick }) else { return nil }
    return (self[after: inputs].promptEvents, end.state)
  }

  /// Whether a wait ends sooner without some faults than with them.
  ///
  /// - Parameters:
  ///   - others: Faults that are removed in both futures.
  ///   - isClean: What must hold too for the repair to count.
  mutating func helpsToRemove(
    _ faults: [Fault], besides others: [Fault] = [], until isOver: (Cluster) -> Bool, leaving isClean: (Cluster) -> Bool = { _ in true }
  ) -> Bool {
    let limit = Rehearsal(cluster).tickCountMax - 1
    guard let end = firstTick(after: (faults + others).repairs, atMost: limit, where: { isOver($0) && isClean($0) }) else { return false }
    return firstTick(after: others.repairs, atMost: end.number, where: isOver) == nil
  }
}

extension Cluster {
  /// With more messages and writes waiting, an answer would hold up the screen, because every event copies them all.
  private static let searchedWaitingCountMax: Int = 400

  var isTooBusyToSearch: Bool { waitingCount > Self.searchedWaitingCountMax }
}

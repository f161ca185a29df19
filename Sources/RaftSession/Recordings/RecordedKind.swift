import Raft
import RaftRecording
import RaftSimulation

/// What has to fit where recorded nodes are shown together.
struct RecordedKind: Sendable {
  private let config: Config
  private let hashesPayloads: Bool
  /// The node, and those that it knows as members.
  private let nodes: [NodeID]

  init(_ heading: Heading) {
    (config, hashesPayloads) = (heading.config, heading.hashesPayloads)
    let members = heading.node.replica.tracker.confState
    nodes = [config.id] + members.voters + members.learners + members.votersOutgoing
  }

  /// Settings by which the simulation goes on as the real nodes would.
  ///
  /// - Throws: ``RecordedSession/Problem`` for nodes that the screen has no place for, or cannot show together.
  static func settings(for kinds: [RecordedKind]) throws(RecordedSession.Problem) -> ClusterSettings {
    let nodes = Set(kinds.flatMap(\.nodes)).sorted()
    let countMax = NodeID(ClusterSettings.nodeCountMax)
    if let other = nodes.last(where: { $0 == 0 || $0 > countMax }) {
      throw .init(
        description: "node \(other) has no place on the screen, which shows nodes 1 to \(countMax); fastraft open --check takes any")
    }
    if Set(kinds.map(\.config.asyncStorageWrites)).count > 1 {
      throw .init(
        description: "some nodes write asynchronously and others do not; the screen shows either; fastraft open --check takes both")
    }
    if Set(kinds.map(\.hashesPayloads)).count > 1 {
      throw .init(
        description: "some recordings hold payloads and others do not; the screen shows either; fastraft open --check takes both")
    }
    return kinds[0].settings(nodeCount: Int(nodes.last ?? 1))
  }

  private func settings(nodeCount: Int) -> ClusterSettings {
    var settings = ClusterSettings(nodeCount: nodeCount, seed: 1, fastPath: config.enableFastPath)
    settings.isRecorded = true
    settings.electionTicks = config.electionTicks
    settings.heartbeatTicks = config.heartbeatTicks
    settings.preVote = config.preVote
    settings.checkQuorum = config.checkQuorum
    settings.readsByLease = config.readOnlyOption == .leaseBased
    settings.hasSlowDisks = config.asyncStorageWrites
    settings.leadsWhenRemoved = !config.stepDownOnRemoval
    settings.yieldsUnderContention = config.yieldsUnderContention
    settings.appendsEagerly = config.appendsEagerly
    settings.avoidsStalls = config.avoidsStalls
    settings.messageBytesMax = config.sizePerMessageMax
    return settings
  }
}

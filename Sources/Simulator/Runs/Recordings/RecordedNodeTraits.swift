import Raft
import RaftRecording
import Simulation

/// The properties of a recorded node that determine whether it can be displayed in one cluster with other recorded nodes.
struct RecordedNodeTraits: Sendable {
  private let config: Config
  private let hashesPayloads: Bool
  /// The IDs of this node and of all members in its configuration.
  private let nodes: [NodeID]

  init(_ header: RecordingHeader) {
    config = header.config
    hashesPayloads = header.hashesPayloads
    let members = header.node.replica.tracker.confState
    nodes = [config.id] + members.voters + members.learners + members.votersOutgoing
  }

  /// Returns cluster settings that make the simulation behave like the recorded nodes.
  ///
  /// - Throws: If there are too many nodes, if an ID is out of range, or if only some of the recordings contain payloads.
  static func settings(for kinds: [RecordedNodeTraits]) throws(OpenedRecordings.Problem) -> ClusterSettings {
    let nodes = Set(kinds.flatMap { $0.nodes }).sorted()
    let countMax: Int = ClusterSettings.nodeCountMax
    let idMax: NodeID = ClusterSettings.nodeIDMax
    if let other = nodes.last(where: { $0 == 0 || $0 > idMax }) {
      throw .init(description: "node \(other) cannot be shown: the screen supports IDs 1 to \(idMax); fastraft open --check accepts any ID")
    }
    if nodes.count > countMax {
      throw .init(
        description: "\(nodes.count) nodes cannot be shown: the screen supports \(countMax); fastraft open --check accepts any number")
    }
    if Set(kinds.map { $0.hashesPayloads }).count > 1 {
      throw .init(
        description: "some recordings hold payloads and others do not; the screen cannot mix them, but fastraft open --check can")
    }
    // If the nodes were upgraded during recording, the first recordings have the old settings. Prefer the settings of an upgraded node.
    // A node counts as upgraded if it uses asynchronous storage writes.
    return (kinds.first { $0.config.asyncStorageWrites } ?? kinds[0]).settings.showing(nodes)
  }

  private var settings: ClusterSettings {
    var settings = ClusterSettings(seed: 1, fastPath: config.enableFastPath)
    settings.isRecorded = true
    settings.electionTicks = config.electionTicks
    settings.heartbeatTicks = config.heartbeatTicks
    settings.preVote = config.preVote
    settings.checkQuorum = config.checkQuorum
    settings.readsByLease = config.usesUntimedLeases
    settings.hasSlowDisks = config.asyncStorageWrites
    settings.leadsWhenRemoved = !config.stepDownOnRemoval
    settings.yieldsUnderContention = config.rules.yieldsUnderContention
    settings.options = OptionalSettings(of: config)
    settings.messageBytesMax = config.sizePerMessageMax
    return settings
  }
}

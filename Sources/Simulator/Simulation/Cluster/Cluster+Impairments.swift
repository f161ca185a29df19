import Raft

/// Faults that degrade the cluster without stopping it: lossy or slow links, clock skew and settings that differ between nodes.
extension Cluster {
  mutating func setLoss(_ links: [Link], percent: Int) {
    let changed = network.setLoss(links, percent: percent)
    guard !changed.isEmpty else {
      return noteImpossible(percent == 0 ? "that link has no message loss" : "that link already loses \(percent)% of its messages")
    }
    draft.add(.lossSet(changed, percent: percent))
    draft.mark(percent == 0 ? .heal : .fault)
  }

  mutating func setLatency(_ links: [Link], microseconds: UInt64) {
    let changed = links.filter { network.ownLatencyMicroseconds(on: $0) ?? 0 != microseconds }
    guard !changed.isEmpty else {
      return noteImpossible(microseconds == 0 ? "that link has no extra latency" : "that link already has this latency")
    }
    network.setLatency(changed, microseconds: microseconds)
    draft.add(.latencySet(changed, microseconds: microseconds))
  }

  /// Whether a command has made the link slower than usual.
  package func isSlowed(_ link: Link) -> Bool { network.ownLatencyMicroseconds(on: link) ?? 0 > settings.usualLatency(on: link) }

  /// Draws the delays of later messages anew, differently for each number. No input does this, so it is only for trials.
  package mutating func redrawDelays(_ number: Int) {
    let ids = nodes.map { $0.id }
    network.skipDraws(UInt64(number) << 32, on: ids.flatMap { from in ids.map { Link(from: from, to: $0) } })
  }

  /// Sets a node's clock rate as a percentage of normal.
  mutating func setClock(_ id: NodeID, percent: Int) {
    guard let position = knownPosition(of: id) else { return }
    guard nodes[position].clockPercent != percent else {
      let speed = percent == 100 ? "runs at normal speed" : "runs at \(percent)%"
      noteImpossible("the clock of \(nodeName(id)) already \(speed)")
      return
    }
    nodes[position].clockPercent = percent
    nodes[position].clockRemainder = 0
    draft.add(.clockSet(id, percent: percent))
    draft.mark(percent == 100 ? .heal : .fault)
  }

  /// Overrides a setting for one node, effective from its next start.
  mutating func configure(_ id: NodeID, _ setting: NodeSetting) {
    guard let position = knownPosition(of: id) else { return }
    if let validationError = validationError(to: setting) { return noteImpossible(validationError) }
    nodes[position].ownSettings.removeAll { $0.name == setting.name }
    nodes[position].ownSettings.append(setting)
    nodes[position].ownSettings.sort { $0.name.rawValue < $1.name.rawValue }
    draft.add(.configured(id, setting, isUp: nodes[position].isAlive))
  }

  /// The optional settings of each node that `configure` has changed. Those of a node that is down are the ones for its next start.
  package var configuredOptions: [NodeID: OptionalSettings] {
    var result: [NodeID: OptionalSettings] = [:]
    for position in nodes.indices where !nodes[position].ownSettings.isEmpty {
      let node: SimulatedNode = nodes[position]
      result[node.id] = OptionalSettings(of: node.raft?.replica.config ?? node.config(settings: settings, seed: 0))
    }
    return result
  }

  /// Returns why the setting is invalid for this cluster, or nil if it is valid.
  package func validationError(to setting: NodeSetting) -> String? {
    if setting.name == .checkQuorum, setting.value == 0, settings.readMethod != .quorum {
      return "this cluster uses lease reads, which require checkquorum"
    }
    if let optional: OptionalSetting = setting.name.optionalSetting, optional != .direct, !settings.options[optional] {
      return "this cluster runs without \(setting.word); start one with that setting, and turn it off at single nodes"
    }
    if setting.name == .inflightBytes, setting.value != 0, UInt64(setting.value) < settings.messageBytesMax {
      return "\(setting.text) is less than the message size limit of \(settings.messageBytesMax) bytes"
    }
    return nil
  }
}

extension ClusterSettings {
  /// The least time that a message takes on a link that no command has changed.
  package func usualLatency(on link: Link) -> UInt64 {
    let row = Int(link.from) - 1
    let column = Int(link.to) - 1
    guard latencyMatrix.indices.contains(row), latencyMatrix[row].indices.contains(column) else { return latencyMicroseconds }
    return latencyMatrix[row][column]
  }
}

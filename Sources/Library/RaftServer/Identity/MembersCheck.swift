#if RealNodes
  import Raft

  /// Compares the configured members with the storage. The storage decides, so a node would otherwise ignore an operator's correction.
  struct MembersCheck {
    let config: ServerConfig
    let stored: StoredCluster

    private var id: NodeID { config.raft.id }

    /// The configured members that the stored cluster has never had. A node that was down may have missed their addition.
    var strangers: [NodeID] {
      if stored.voters.isEmpty || stored.wasFounded(by: config.members) { return [] }
      return config.members.keys.filter { !stored.knownNodes.contains($0) }.sorted()
    }

    /// The error for a directory that has never seen an election, and was prepared with other options.
    var otherInitialization: StartupError {
      let founders: String = stored.addresses.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }.joined(separator: ",")
      let purpose: String = founders.isEmpty ? "to join a cluster (--join)" : "to found a cluster with --members \(founders)"
      return StartupError(
        settings: "the data directory of node \(id) was prepared \(purpose), and other options do not change that. Start the node with "
          + "that option. If it was wrong, delete the directory, which has seen no election, and repeat --init or --restore")
    }

    /// Throws if the configured members contradict the storage.
    func check() throws(StartupError) {
      if stored.isUnused {
        if !matchesInitialization { throw otherInitialization }
        return
      }
      let hasAlwaysBeenAlone: Bool = stored.voters == [id] && stored.knownNodes == [id]
      if hasAlwaysBeenAlone && config.members.isEmpty {
        throw StartupError(
          settings: "the data directory holds a cluster whose only member is node \(id), so it cannot join another (--join). Start the "
            + "node with its original members, or initialize a new directory to join with")
      }
      let strangerCountMax: Int = hasAlwaysBeenAlone ? 0 : config.members.count / 2
      if strangers.count <= strangerCountMax { return }
      throw StartupError(
        settings: "the stored cluster has the voters \(stored.voters.sorted()), and listing the members \(strangers) does not add them. "
          + "Start this node with its original members, let each new node join, and add it with a membership change")
    }

    /// The node's own address is left to ``StartAddressCheck``, because the node may listen behind a proxy.
    private var matchesInitialization: Bool {
      guard Set(config.members.keys) == stored.voters else { return false }
      let peers: [NodeID: String] = config.members.filter { $0.key != id }
      return peers.allSatisfy { stored.addresses[$0.key] == $0.value }
    }
  }
#endif

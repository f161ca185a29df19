#if RealNodes
  import Raft

  extension ServerStorage {
    /// Whether the storage holds a node, even one that has never run.
    var isInitialized: Bool {
      get throws { try lastIndex() > 0 || !metadata.isEmpty || initialState().hardState.term > 0 }
    }

    /// Prepares empty storage for a new node. A ``ReplicatedNode`` refuses empty storage, which could also be a lost disk.
    ///
    /// Call this once, at an operator's request. A program that calls it whenever the storage is empty founds a second cluster after
    /// losing its disks.
    ///
    /// - Parameters:
    ///   - config: the node's settings. With ``ServerConfig/members``, the node founds that cluster. Without, it waits to be added to one.
    ///   - address: where the node will listen. At any other address it needs ``ServerConfig/hasMoved``.
    /// - Throws: ``StartupError`` if the storage already holds a node; `ConfigError`; any error from the storage.
    public mutating func initialize(for config: ServerConfig, at address: String) throws {
      try requireOwnLog(of: config.raft.id)
      if try isInitialized {
        throw StartupError(settings: "the data directory already holds node \(config.raft.id), and can be initialized only once")
      }
      if !config.members.isEmpty { try write(Self.foundingEntries(of: config), mustSync: true) }
      var identity = StorageIdentity()
      identity.remember(address: address)
      try saveMetadata(identity.encoded, mustSync: true)
      // A joiner has no entries, and a custom storage may keep no metadata.
      if try !isInitialized { try write(StorageWrite(hardState: HardState(term: 1)), mustSync: true) }
    }

    private static func foundingEntries(of config: ServerConfig) throws -> StorageWrite {
      let founders: String = ClusterInfo.founders(config.members)
      let peers: [Peer] = config.members.sorted { $0.key < $1.key }.map { id, address in
        Peer(id: id, context: MembershipNote(cluster: ClusterInfo([id: address], founders: founders)).encoded)
      }
      var raft: Config = config.raft
      // The server writes asynchronously. Its entries must equal those of a founder that an earlier release has prepared (rule D7).
      raft.asyncStorageWrites = true
      var node: RawNode<MemoryStorage> = try RawNode(config: raft, storage: MemoryStorage())
      try node.bootstrap(peers: peers)
      return node.ready().storageWrite
    }
  }
#endif

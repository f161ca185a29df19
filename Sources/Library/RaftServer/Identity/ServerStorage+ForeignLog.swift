#if RealNodes
  import Raft

  extension ServerStorage {
    /// Refuses the log of a `Node` or `RawNode`. Its commands have no ``RequestID``, so this node would drop or truncate them.
    func requireOwnLog(of node: NodeID) throws {
      // A custom storage may keep no metadata, and neither did release 0.2.
      guard metadata.isEmpty, try hasForeignStart() else { return }
      throw StartupError(
        "the data directory of node \(node) was written by a Node or RawNode, whose commands a ReplicatedNode would misread. Start a new "
          + "cluster in new directories, and propose the data to it as commands")
    }

    /// Whether the log begins with anything but a ``ClusterInfo``, in a snapshot's header or the first membership change.
    private func hasForeignStart() throws -> Bool {
      let latest: Snapshot = try snapshot()
      if latest == Snapshot() { return try lastIndex() > 0 && founders(ClusterInfo()).isEmpty }
      let reader: ByteReader = try SnapshotStore(directory: snapshotDirectory).reader(of: latest)
      return (try? ClusterInfo(snapshotHeaderIn: reader))?.founders.isEmpty ?? true
    }
  }
#endif

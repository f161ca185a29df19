#if RealNodes
  /// Identifies a cluster in a handshake: its name and a hash of its founding members, as in `fastraft#3f0a9c1b52d7e684`. In a restored
  /// cluster, a dot and the generation follow once the node knows it.
  struct ClusterID: Hashable, Sendable {
    var name: String
    /// The hash of the founding members. It is empty on a joining node until the first peer has connected.
    var founders: String

    init(name: String, founders: String) { (self.name, self.founders) = (name, founders) }

    init(_ text: String) {
      let bytes: [UInt8] = Array(text.utf8)
      let end: Int = bytes.lastIndex(of: UInt8(ascii: "#")) ?? bytes.count
      self.init(name: String(decoding: bytes[..<end], as: UTF8.self), founders: String(decoding: bytes[end...].dropFirst(), as: UTF8.self))
    }

    var text: String { founders.isEmpty ? name : "\(name)#\(founders)" }

    /// Takes the founders that the node has read from its log, unless they say less than it knows from its first peer.
    mutating func learn(founders stored: String) {
      if !founders.utf8.starts(with: stored.utf8) { founders = stored }
    }

    /// Commits a joining node to the cluster of its first peer, before it acknowledges anything.
    mutating func join(_ other: ClusterID) {
      if founders.isEmpty { founders = other.founders }
    }

    /// Explains why `other` identifies a different cluster. Returns nil if the two IDs may identify the same cluster.
    ///
    /// - Parameter isEitherRestored: whether one of the clusters was restored, so that its hash also covers a backup.
    func mismatch(with other: ClusterID, isEitherRestored: @autoclosure () -> Bool = false) -> String? {
      if other.name != name { return "it belongs to cluster \"\(other.name)\", not \"\(name)\"" }
      if founders.isEmpty || other.founders.isEmpty || founders == other.founders { return nil }
      let (own, theirs): ([Substring], [Substring]) = (founders.split(separator: "."), other.founders.split(separator: "."))
      if own.first != theirs.first {
        if isEitherRestored() {
          return "it belongs to another cluster: the two nodes were not restored from one backup with one list of members"
        }
        return "it belongs to another cluster, which was founded with other members or addresses"
      }
      return own.count == theirs.count ? "it belongs to another cluster, which was restored from the same backup" : nil
    }
  }
#endif

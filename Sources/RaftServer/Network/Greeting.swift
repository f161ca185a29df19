#if RealNodes
  import Raft

  /// The first frame of a connection: who speaks, to whom, in which cluster, and where the speaker is reached.
  ///
  /// ```
  /// fastraft 1 shop 2 1 10.0.0.2:7001
  /// ```
  struct Greeting: Hashable, Sendable {
    /// No greeting is longer. Until it has come, nobody may send more.
    static let byteCountMax = 512

    var cluster: String
    var from: NodeID
    var to: NodeID
    var address: String

    var encoded: [UInt8] { Array("fastraft 1 \(cluster) \(from) \(to) \(address)".utf8) }

    init(cluster: String, from: NodeID, to: NodeID, address: String) {
      (self.cluster, self.from, self.to, self.address) = (cluster, from, to, address)
    }

    /// Reads one; nil for anything else.
    init?(decoding bytes: [UInt8]) {
      guard let text = String(validating: bytes, as: UTF8.self) else { return nil }
      let words = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
      guard words.count == 6, words[0] == "fastraft", words[1] == "1", let from = NodeID(words[3]), let to = NodeID(words[4]),
        from != noNode, from != .localAppendThread, from != .localApplyThread, (try? NetworkAddress(words[5])) != nil
      else { return nil }
      self.init(cluster: words[2], from: from, to: to, address: words[5])
    }
  }
#endif

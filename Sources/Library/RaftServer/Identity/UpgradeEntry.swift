#if RealNodes
  import Raft

  /// The log entry that raises the cluster's state machine version, such as `v1 3f0a9c1b`.
  ///
  /// The entry is shorter than a ``RequestID``, so it cannot be mistaken for a command. It includes a hash of
  /// the members whose versions the leader checked, and has no effect if the membership has changed since.
  enum UpgradeEntry {
    static func data(version: UInt16, members: ConfState) -> [UInt8] {
      let ids: [UInt8] = Array(members.all.map(\.description).joined(separator: ",").utf8)
      // Hash the member IDs with FNV-1a.
      let hash: UInt32 = ids.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
      return Array("v\(version) \(String(hash, radix: 16))".utf8)
    }

    /// Decodes the state machine version from an upgrade entry's `data`. Returns nil if `data` is not an upgrade entry, or if the entry was
    /// proposed for a membership other than `members`.
    static func version(in data: [UInt8], members: ConfState) -> UInt16? {
      let digits: ArraySlice<UInt8> = data.dropFirst().prefix { $0 != UInt8(ascii: " ") }
      guard let version = UInt16(String(decoding: digits, as: UTF8.self)) else { return nil }
      return data == self.data(version: version, members: members) ? version : nil
    }
  }

  extension ConfState {
    /// All voters and learners, in ascending order.
    var all: [NodeID] { Set(voters + learners + votersOutgoing + learnersNext).sorted() }
  }
#endif

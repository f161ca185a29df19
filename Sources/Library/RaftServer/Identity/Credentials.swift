#if RealNodes
  import Raft

  /// What a node presents to a peer in a handshake: its own identity, and what it remembers about the peer.
  ///
  /// Credentials are encoded as colon-separated hexadecimal numbers. The address of an ``Alias`` follows them. Earlier
  /// releases ignore what they do not know.
  struct Credentials: Hashable {
    /// Identifies a node's storage and one run of the node. A run lasts from when the node starts until it stops.
    struct Identity: Hashable {
      /// A random number, chosen when the storage is first used.
      var storageID: UInt64
      /// How many times the node has been started on this storage.
      var runNumber: UInt64
      /// A random number chosen each time the node starts. It distinguishes the original storage from a restored copy, even if both have
      /// reached the same `runNumber`.
      var runID: UInt64
      var stateMachineVersion: UInt16
    }

    /// What a node remembers of a peer.
    struct Memory: Hashable {
      static let wordCount: Int = 6

      var identity: Identity
      var watermark = Watermark()
    }

    /// The sender's address in its log, if it listens at another. It has moved, or is reached through a proxy or by another name.
    struct Alias: Hashable {
      var address: String
      var appliedIndex: LogIndex
    }

    /// Facts about the sender. Peers below level 2 send none.
    struct Flags: OptionSet, Hashable {
      let rawValue: UInt64

      /// The sender has promised nothing in this run. See ``ProvisionalRuns``.
      static let provisionalRun = Flags(rawValue: 1)
      static let fastTrack = Flags(rawValue: 2)
      /// The sender's cluster was restored from a backup, and has chosen its generation. See ``GenerationEntry``.
      static let hasGeneration = Flags(rawValue: 4)
      /// The sender knows that it has been removed from its cluster. Release 0.4 neither sets nor reads this flag.
      static let removed = Flags(rawValue: 8)
      /// The sender is the leader. Release 0.9 takes that as evidence for its address.
      static let leader = Flags(rawValue: 16)
      /// The sender's log has another address for it than the one at which it listens.
      static let unstoredAddress = Flags(rawValue: 32)
      /// The sender's cluster was restored from a backup. Release 0.10 does not set this flag.
      static let restored = Flags(rawValue: 64)
    }

    /// The version of the protocol for non-Raft messages between servers. Version 1 adds snapshot files and ``SnapshotSignal``. Version 2
    /// adds ``Flags``, ``PeerSignal``, ``GenerationEntry`` and snapshot chunks of any size. Version 3 adds the confirmation of removals.
    /// Version 4 adds pings. Version 5 adds ``KeepAlive`` and the evidence for an address. Version 6 adds the ``Origin`` and the ``Alias``.
    static let currentLevel: UInt64 = 6

    private static let wordCount: Int = 15

    var sender: Identity
    var receiver: Memory?
    var level: UInt64 = Credentials.currentLevel
    var flags: Flags = []
    /// The sender's applied index if its log has the address at which it listens, and otherwise 0.
    var addressIndex: UInt64 = 0
    var origin: Origin?
    var alias: Alias?

    var hasAddressEvidence: Bool { level >= 5 }

    var text: String {
      let memory: [UInt64] = receiver?.words ?? [UInt64](repeating: 0, count: Memory.wordCount)
      let words: [UInt64] = sender.words + memory + [level, flags.rawValue, addressIndex, origin?.number ?? 0, alias?.appliedIndex ?? 0]
      var parts: [String] = words.map { String($0, radix: 16) }
      if let alias { parts.append(alias.address) }
      return parts.joined(separator: ":")
    }
  }

  extension Credentials {
    init?(_ text: String) {
      let parts: [String] = text.utf8.split(separator: UInt8(ascii: ":"), maxSplits: Self.wordCount).map {
        String(decoding: $0, as: UTF8.self)
      }
      let words: [UInt64] = parts.prefix(Self.wordCount).compactMap { UInt64($0, radix: 16) }
      guard words.count >= 10 else { return nil }
      self.init(sender: Identity(words: Array(words[..<4])), receiver: words[4] == 0 ? nil : Memory(words: Array(words[4...])))
      level = words.count > 10 ? words[10] : 0
      flags = Flags(rawValue: words.count > 11 ? words[11] : 0)
      addressIndex = words.count > 12 ? words[12] : 0
      guard words.count == Self.wordCount else { return }
      origin = Origin(words[13])
      if let address: String = parts.dropFirst(Self.wordCount).first, (try? NetworkAddress(address)) != nil {
        alias = Alias(address: address, appliedIndex: words[14])
      }
    }
  }

  extension Credentials.Identity {
    var words: [UInt64] { [storageID, runNumber, runID, UInt64(stateMachineVersion)] }

    init(words: [UInt64]) {
      self.init(storageID: words[0], runNumber: words[1], runID: words[2], stateMachineVersion: UInt16(clamping: words[3]))
    }
  }

  extension Credentials.Memory {
    var words: [UInt64] { identity.words + [watermark.term, watermark.index] }

    init(words: [UInt64]) { self.init(identity: Credentials.Identity(words: words), watermark: Watermark(term: words[4], index: words[5])) }
  }
#endif

#if RealNodes
  import Raft

  /// What a node presents to a peer in a handshake: its own identity, and what it remembers about the peer.
  ///
  /// Credentials are encoded as colon-separated hexadecimal numbers. The address of an ``Alias`` follows them.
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

    /// Facts about the sender.
    struct Flags: OptionSet, Hashable {
      let rawValue: UInt64

      /// The sender has promised nothing in this run. See ``ProvisionalRuns``.
      static let provisionalRun = Flags(rawValue: 1)
      static let fastTrack = Flags(rawValue: 2)
      /// The sender's cluster was restored from a backup, and has chosen its generation. See ``GenerationEntry``.
      static let hasGeneration = Flags(rawValue: 4)
      /// The sender knows that it has been removed from its cluster.
      static let removed = Flags(rawValue: 8)
      /// The sender's log has another address for it than the one at which it listens.
      static let unstoredAddress = Flags(rawValue: 32)
      /// The sender's cluster was restored from a backup.
      static let restored = Flags(rawValue: 64)
      /// The sender was initialized to join a cluster, and has no entries yet.
      static let joining = Flags(rawValue: 128)
      /// The sender is a founder that no leader has reached yet.
      static let founding = Flags(rawValue: 256)
    }

    /// The version of the protocol between servers. It began with release 0.13, and a node refuses any peer with a lower one.
    static let protocolVersion: UInt64 = 7
    private static let wordCount: Int = 15

    var sender: Identity
    var receiver: Memory?
    var version: UInt64 = Self.protocolVersion
    var flags: Flags = []
    /// The sender's applied index if its log has the address at which it listens, and otherwise 0.
    var addressIndex: UInt64 = 0
    var origin: Origin?
    var alias: Alias?

    var text: String {
      let memory: [UInt64] = receiver?.words ?? [UInt64](repeating: 0, count: Memory.wordCount)
      let facts: [UInt64] = [version, flags.rawValue, addressIndex, origin?.number ?? 0, alias?.appliedIndex ?? 0]
      let words: [UInt64] = sender.words + memory + facts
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
      guard words.count == Self.wordCount else { return nil }
      self.init(sender: Identity(words: Array(words[..<4])), receiver: words[4] == 0 ? nil : Memory(words: Array(words[4...])))
      version = words[10]
      flags = Flags(rawValue: words[11])
      addressIndex = words[12]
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

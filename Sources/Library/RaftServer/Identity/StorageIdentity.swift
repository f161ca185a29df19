#if RealNodes
  import NIOCore
  import Raft

  /// Lets nodes detect that one of them has started from empty or outdated storage. Saved as the storage's metadata.
  ///
  /// A *run* lasts from one start of a node until it stops. Each node remembers each peer's latest run and highest ``Watermark``, and
  /// presents both in the handshake. The peer checks that its own history contains that run, and that the run ended at or above the
  /// watermark.
  struct StorageIdentity {
    private struct Run {
      var id: UInt64
      /// The storage's watermark when this run began, which is also its watermark at the end of the previous run.
      var start: Watermark
    }

    private static let runCountMax: Int = 64
    private static let peerCountMax: Int = 256

    private var storageID: UInt64 = .random(in: 1 ... .max)
    private var runNumber: UInt64 = 0
    /// The node's most recent runs, ending with the current one.
    private var runs: [Run] = []
    private(set) var stateMachineVersion: UInt16 = 0
    private(set) var peers: [NodeID: Credentials.Memory] = [:]
    /// The evidence that this node's storage has lost acknowledged state, if any. It is persisted so that the node refuses to restart even
    /// if the peer that reported the loss is down.
    var evidenceOfLoss: String?
    /// A voter whose ``Admission`` release 0.12 has stored here, until the log is set aside for it.
    var pendingAdmission: NodeID?
    /// After this node has cleared its log, it votes only for a log that reaches this far. Such a log has all that the node's old log
    /// shared with the leader's.
    private(set) var voteFloor = Watermark()
    /// Whether the node's cluster has a generation (see ``GenerationEntry``). The identity is then saved in format 2, which differs only in
    /// its number, so that releases that would skip the generation entry refuse the storage.
    var isRestored: Bool = false
    /// The leader's commit index when it first reached this node. It is 0 for a member that took part from the start.
    var joinIndex: LogIndex = 0
    /// A hash of the address at which the node listens. It is 0 after a restore, and in a directory of release 0.10 or earlier.
    private var addressHash: UInt64 = 0

    init() {}

    var runID: UInt64 { runs.last?.id ?? 0 }

    var previousRunID: UInt64? { runs.dropLast().last?.id }

    var remembersAddress: Bool { addressHash != 0 }

    func remembers(address: String) -> Bool { addressHash == Self.hash(of: address) }

    mutating func remember(address: String) { addressHash = Self.hash(of: address) }

    private static func hash(of address: String) -> UInt64 {
      var encoder = StateEncoder()
      encoder.encode(Array(NetworkAddress.normalize(address).utf8))
      return max(encoder.fingerprint.high, 1)
    }

    mutating func beginRun(at start: Watermark, stateMachineVersion: UInt16) {
      runNumber += 1
      runs = runs.suffix(Self.runCountMax - 1) + [Run(id: .random(in: 1 ... .max), start: start)]
      self.stateMachineVersion = stateMachineVersion
    }

    /// Prepares for catching up from an empty log, after a conflict at `position` of the leader's.
    mutating func startOver(at position: EntryPosition) {
      joinIndex = 0
      voteFloor = Watermark(term: position.term.value, index: position.index)
    }

    /// Whether `message` asks for a vote that the ``voteFloor`` forbids.
    func forbidsVote(for message: Message) -> Bool {
      (message.kind == .vote || message.kind == .preVote) && Watermark(term: message.logTerm.value, index: message.index) < voteFloor
    }

    func credentials(for peer: NodeID) -> Credentials {
      Credentials(
        sender: .init(storageID: storageID, runNumber: runNumber, runID: runID, stateMachineVersion: stateMachineVersion),
        receiver: peers[peer])
    }

    func watermark(of peer: NodeID) -> Watermark { peers[peer]?.watermark ?? Watermark() }

    mutating func forget(_ peer: NodeID) { peers[peer] = nil }

    /// Returns the reason for rejecting `peer` if its storage ID differs from the one that this node remembers, and otherwise nil.
    func objection(to identity: Credentials.Identity, of peer: NodeID) -> String? {
      guard let known: Credentials.Identity = peers[peer]?.identity, known.storageID != identity.storageID else { return nil }
      return "node \(peer) has a different data directory than before; an id cannot be reused, so add it with a new one"
    }

    /// Whether the sender of `credentials` remembers this node with another storage ID.
    func isOtherDirectory(rememberedIn credentials: Credentials) -> Bool {
      guard let memory: Credentials.Memory = credentials.receiver else { return false }
      return memory.identity.storageID != storageID
    }

    /// Checks this storage against what `peer` remembers of it. Returns the evidence if the storage was rolled back, and otherwise nil.
    func rollback(accordingTo memory: Credentials.Memory, of peer: NodeID) -> String? {
      let firstRunNumber: UInt64 = runNumber + 1 - UInt64(runs.count)
      if memory.identity.runNumber < firstRunNumber { return nil }
      guard let position: Int = runs.firstIndex(where: { $0.id == memory.identity.runID }) else {
        return "node \(peer) remembers a run of this node that the data directory has no record of, so the directory is an old copy"
      }
      guard position + 1 < runs.count, runs[position + 1].start < memory.watermark else { return nil }
      let (seen, found): (Watermark, Watermark) = (memory.watermark, runs[position + 1].start)
      return
        "node \(peer) saw it reach index \(seen.index) in term \(seen.term), but its log ended at index \(found.index) in term \(found.term)"
    }

    /// Records the identity from a peer's handshake.
    mutating func remember(_ identity: Credentials.Identity, of peer: NodeID, members: ConfState) {
      peers[peer, default: Credentials.Memory(identity: identity)].identity = identity
      if peers.count > Self.peerCountMax, let oldest: NodeID = peers.keys.filter({ $0 != peer && !members.names($0) }).min() {
        peers[oldest] = nil
      }
    }

    /// Updates the sender's stored ``Watermark`` if `message` implies a higher one. Returns whether the watermark changed.
    mutating func observe(_ message: Message) -> Bool {
      guard let proven = Watermark(provenBy: message), let known: Watermark = peers[message.from]?.watermark, known < proven
      else {
        return false
      }
      peers[message.from]?.watermark = proven
      return true
    }
  }

  extension StorageIdentity {
    /// The fields that later releases have added are stored as a peer with the ID 0, so that earlier releases can still read the metadata.
    private var storedPeers: [NodeID: Credentials.Memory] {
      if joinIndex == 0 && addressHash == 0 && pendingAdmission == nil && voteFloor == Watermark() { return peers }
      let nobody = Credentials.Identity(
        storageID: addressHash, runNumber: voteFloor.index, runID: pendingAdmission?.value ?? 0, stateMachineVersion: 0)
      var stored: [NodeID: Credentials.Memory] = peers
      stored[noNode] = Credentials.Memory(identity: nobody, watermark: Watermark(term: voteFloor.term, index: joinIndex))
      return stored
    }

    /// The on-disk encoding: a version byte, the numeric fields as big-endian 64-bit words, and `evidenceOfLoss` as UTF-8.
    var encoded: [UInt8] {
      var words: [UInt64] = [storageID, runNumber, UInt64(stateMachineVersion), UInt64(runs.count), UInt64(storedPeers.count)]
      for run in runs { words += [run.id, run.start.term, run.start.index] }
      for (peer, memory) in storedPeers.sorted(by: { $0.key < $1.key }) { words += [peer.value] + memory.words }
      var buffer = ByteBuffer(integer: UInt8(isRestored ? 2 : 1))
      for word in words { buffer.writeInteger(word) }
      buffer.writeString(evidenceOfLoss ?? "")
      return Array(buffer.readableBytesView)
    }

    init(decoding bytes: [UInt8]) throws {
      var buffer = ByteBuffer(bytes: bytes)
      let unreadable = StartupError("the log's metadata has an unknown format; it may have been written by a later release")
      func read(_ count: Int) throws -> [UInt64] {
        try (0..<count).map { _ in
          guard let word: UInt64 = buffer.readInteger() else { throw unreadable }
          return word
        }
      }
      guard let format: UInt8 = buffer.readInteger(), (1...2).contains(format) else { throw unreadable }
      isRestored = format == 2
      let header: [UInt64] = try read(5)
      (storageID, runNumber, stateMachineVersion) = (header[0], header[1], UInt16(clamping: header[2]))
      for _ in 0..<header[3] {
        let words: [UInt64] = try read(3)
        runs.append(Run(id: words[0], start: Watermark(term: words[1], index: words[2])))
      }
      for _ in 0..<header[4] {
        let words: [UInt64] = try read(1 + Credentials.Memory.wordCount)
        peers[NodeID(words[0])] = Credentials.Memory(words: Array(words[1...]))
      }
      let nobody: Credentials.Memory? = peers.removeValue(forKey: noNode)
      addressHash = nobody?.identity.storageID ?? 0
      joinIndex = nobody?.watermark.index ?? 0
      voteFloor = Watermark(term: nobody?.watermark.term ?? 0, index: nobody?.identity.runNumber ?? 0)
      if let voter: UInt64 = nobody?.identity.runID, voter != 0 { pendingAdmission = NodeID(voter) }
      evidenceOfLoss = buffer.readableBytes == 0 ? nil : String(buffer: buffer)
    }
  }
#endif

#if RealNodes
  import Raft

  /// The cluster metadata that the servers replicate in addition to the state machine. A membership change contains an update to this
  /// metadata, and a snapshot contains a full copy.
  struct ClusterInfo: Hashable {
    private(set) var addresses: [NodeID: String] = [:]
    /// A hash of the founding members. Empty until it is known.
    private(set) var founders: String = ""
    /// Nodes that were requested as voters, but remain learners until they have caught up.
    var awaitingPromotion: Set<NodeID> = []
    var stateMachineVersion: UInt16 = 0
    /// Nil unless the cluster was restored from a backup. It is then 0 until a ``GenerationEntry`` has been applied.
    var generation: UInt64?
    var origin: Origin?
    /// Only a snapshot has this.
    var terms = TermHistory()

    /// What follows the cluster's name in a ``ClusterID``.
    var id: String { generation.flatMap { $0 > 0 ? "\(founders).\(String($0, radix: 16))" : nil } ?? founders }

    /// The text form, such as `0=FOUNDERS,1=host:port,promote=4,version=1`. Every release skips the keys that it does not know.
    var encoded: [UInt8] {
      var parts: [String] = founders.isEmpty ? [] : ["0=\(founders)"]
      parts += addresses.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
      parts += awaitingPromotion.sorted().map { "promote=\($0)" }
      if stateMachineVersion > 0 { parts.append("version=\(stateMachineVersion)") }
      if let generation { parts.append("generation=\(generation)") }
      if let origin { parts.append("origin=\(origin.number)") }
      parts += terms.starts.map { "term=\($0.text)" }
      return Array(parts.joined(separator: ",").utf8)
    }

    /// The header that precedes the state machine's bytes in a snapshot.
    var snapshotHeader: [UInt8] { withUnsafeBytes(of: UInt32(encoded.count).littleEndian) { Array($0) } + encoded }

    init(_ addresses: [NodeID: String] = [:], founders: String = "") { (self.addresses, self.founders) = (addresses, founders) }

    /// Decodes the text form, skipping malformed fields. Losing an address this way is safe, because a node announces its address when it
    /// connects.
    init(decoding bytes: some Collection<UInt8>) {
      for part in bytes.split(separator: UInt8(ascii: ",")) {
        let words: [String] = part.split(separator: UInt8(ascii: "="), maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
        guard words.count == 2 else { continue }
        switch words[0] {
        case "0": founders = words[1]
        case "promote": if let node = NodeID(words[1]) { awaitingPromotion.insert(node) }
        case "version": stateMachineVersion = UInt16(words[1]) ?? 0
        case "generation": generation = UInt64(words[1])
        case "origin": origin = UInt64(words[1]).flatMap { Origin($0) }
        case "term": terms.add(decoding: words[1])
        default: if let node = NodeID(words[0]) { addresses[node] = words[1] }
        }
      }
    }

    /// Reads a ``snapshotHeader``.
    init(snapshotHeaderIn reader: ByteReader) throws {
      guard reader.remainingCount >= 4 else { throw RaftError.malformedMessage("a snapshot of \(reader.remainingCount) bytes") }
      let count = Int(try reader.read(4).withUnsafeBytes { UInt32(littleEndian: $0.loadUnaligned(as: UInt32.self)) })
      guard reader.remainingCount >= count else { throw RaftError.malformedMessage("the snapshot is truncated in its list of addresses") }
      self.init(decoding: try reader.read(count))
    }

    /// Hashes the founding members of a new cluster into 16 hexadecimal digits, the value of ``founders``.
    static func founders(_ members: [NodeID: String], salt: [UInt8] = []) -> String {
      var encoder = StateEncoder()
      encoder.encode(ClusterInfo(members).encoded + salt)
      let digits = String(encoder.fingerprint.high, radix: 16)
      return String(repeating: "0", count: 16 - digits.count) + digits
    }

    /// Applies the `update` that was attached to a membership change. `members` is the configuration after that change.
    mutating func apply(_ update: ClusterInfo, of change: ConfChangeV2, members: ConfState) {
      if founders.isEmpty { founders = update.founders }
      let all: [NodeID] = members.all
      addresses = addresses.merging(update.addresses) { $1 }.filter { all.contains($0.key) }
      awaitingPromotion = awaitingPromotion.subtracting(change.changes.map(\.node)).union(update.awaitingPromotion).intersection(
        members.learners)
    }
  }
#endif

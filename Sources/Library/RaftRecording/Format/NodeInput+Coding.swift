import Raft

extension NodeInput {
  /// The type tag written before an input's fields. These values are part of the file format and must not change.
  private enum Code: UInt64 {
    case bootstrap = 1
    case tick, tickQuiesced, campaign, propose, proposeConfChange, applyConfChange, step, reportUnreachable, snapshotArrived
    case snapshotFailed, transferLeader, forgetLeader, readIndex, suspendFastProposals, resumeFastProposals, ready, advance, compacted
    case snapshotRead, suspendDirectCommits, resumeDirectCommits
  }

  func write(to writer: inout RecordWriter) {
    switch self {
    case .bootstrap(let peers):
      writer.write(Code.bootstrap, UInt64(peers.count))
      for peer in peers {
        writer.write(number: peer.id.value)
        writer.write(bytes: peer.context)
      }
    case .tick: writer.write(Code.tick)
    case .tickQuiesced: writer.write(Code.tickQuiesced)
    case .campaign: writer.write(Code.campaign)
    case .propose(let payloads):
      writer.write(Code.propose, UInt64(payloads.count))
      for payload in payloads { writer.write(payload: payload) }
    case .proposeConfChange(let change): writer.write(Code.proposeConfChange, change)
    case .applyConfChange(let change): writer.write(Code.applyConfChange, change)
    case .step(let message):
      writer.write(Code.step)
      writer.write(message)
    case .reportUnreachable(let id): writer.write(Code.reportUnreachable, id.value)
    case .reportSnapshot(let id, let succeeded): writer.write(succeeded ? Code.snapshotArrived : .snapshotFailed, id.value)
    case .transferLeader(let id): writer.write(Code.transferLeader, id.value)
    case .forgetLeader: writer.write(Code.forgetLeader)
    case .readIndex(let context):
      writer.write(Code.readIndex)
      writer.write(payload: context)
    case .suspendFastProposals(let suspends): writer.write(suspends ? Code.suspendFastProposals : .resumeFastProposals)
    case .suspendDirectCommits(let suspends): writer.write(suspends ? Code.suspendDirectCommits : .resumeDirectCommits)
    case .ready: writer.write(Code.ready)
    case .advance: writer.write(Code.advance)
    case .compacted(let firstIndex): writer.write(Code.compacted, firstIndex)
    case .snapshotRead(var snapshot):
      writer.write(Code.snapshotRead)
      writer.serialize(&snapshot)
    }
  }

  /// Decodes an input. On failure, returns nil and sets the reader's `problem`.
  init?(reading reader: inout RecordReader) {
    let number = reader.number()
    guard let code = Code(rawValue: number) else {
      reader.refuse("unknown input kind \(number)")
      return nil
    }
    switch code {
    case .bootstrap:
      var peers: [Peer] = []
      reader.serialize(&peers, blank: Peer(id: noNode)) { reader, peer in
        reader.serialize(&peer.id)
        reader.serialize(&peer.context)
      }
      self = .bootstrap(peers)
    case .tick: self = .tick
    case .tickQuiesced: self = .tickQuiesced
    case .campaign: self = .campaign
    case .propose:
      var payloads: [[UInt8]] = []
      reader.serialize(&payloads, blank: []) { reader, payload in payload = reader.payload() }
      self = .propose(payloads)
    case .proposeConfChange, .applyConfChange:
      guard let change = reader.confChange() else { return nil }
      self = code == .proposeConfChange ? .proposeConfChange(change) : .applyConfChange(change)
    case .step: self = .step(reader.message())
    case .reportUnreachable: self = .reportUnreachable(NodeID(reader.number()))
    case .snapshotArrived, .snapshotFailed: self = .reportSnapshot(NodeID(reader.number()), succeeded: code == .snapshotArrived)
    case .transferLeader: self = .transferLeader(to: NodeID(reader.number()))
    case .forgetLeader: self = .forgetLeader
    case .readIndex: self = .readIndex(context: reader.payload())
    case .suspendFastProposals, .resumeFastProposals: self = .suspendFastProposals(code == .suspendFastProposals)
    case .suspendDirectCommits, .resumeDirectCommits: self = .suspendDirectCommits(code == .suspendDirectCommits)
    case .ready: self = .ready
    case .advance: self = .advance
    case .compacted: self = .compacted(firstIndex: reader.number())
    case .snapshotRead:
      var snapshot = Snapshot()
      reader.serialize(&snapshot)
      self = .snapshotRead(snapshot)
    }
  }
}

extension RecordWriter {
  fileprivate mutating func write(_ code: some RawRepresentable<UInt64>, _ numbers: UInt64...) {
    write(number: code.rawValue)
    for number in numbers { write(number: number) }
  }

  fileprivate mutating func write(_ code: some RawRepresentable<UInt64>, _ change: AnyConfChange) {
    let (kind, data) = change.encoded()
    write(code, UInt64(kind.rawValue))
    write(bytes: data)
  }

  fileprivate mutating func write(bytes: [UInt8]) {
    var bytes = bytes
    serialize(&bytes)
  }
}

extension RecordReader {
  fileprivate mutating func confChange() -> AnyConfChange? {
    var kind = EntryKind.normal
    var data: [UInt8] = []
    serialize(&kind)
    serialize(&data)
    if let change = try? Entry(kind: kind, data: data).confChange() { return change }
    refuse("malformed configuration change")
    return nil
  }
}

import Raft

extension Message {
  /// The size of the message in etcd/raft's protobuf encoding, plus the fast-track fields. Each nonzero number takes a tag byte and a varint.
  var encodedByteCount: Int {
    var count = 2
    for number in [to.value, from.value, term.value, logTerm.value, index, commit, fastCommit, rejectHint] where number > 0 {
      count += 1 + Self.length(number)
    }
    if reject { count += 2 }
    if fastPath { count += 2 }
    if acceptsVotesByID { count += 3 }
    if wantsDirectCommit { count += 3 }
    if isCopy { count += 3 }
    if let release {
      for number in [release.index] + release.waiting.map({ $0.value }) { count += 2 + Self.length(number) }
    }
    if !context.isEmpty { count += 1 + Self.length(UInt64(context.count)) + context.count }
    for entry in entries {
      let size = Int(entry.sizeInBytes) + Self.byteCount(of: entry.content) + (entry.lacksPayload ? 7 : 0)
      count += 1 + Self.length(UInt64(size)) + size
    }
    if let snapshot { count += 16 + snapshot.data.count }
    return count
  }

  private static func byteCount(of content: ContentID) -> Int {
    content.isNone ? 0 : 2 + 3 + length(content.node.value) + length(content.incarnation) + length(content.sequence)
  }

  private static func length(_ number: UInt64) -> Int { max(1, (64 - number.leadingZeroBitCount + 6) / 7) }
}

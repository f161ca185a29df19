import Raft

extension PagedArray<Entry> {
  /// A log that shares this one's pages up to their first difference. Every election copies a log, and checkpoints keep those copies.
  func replaced(by log: [Entry]) -> PagedArray<Entry> {
    var sameCount = 0
    while sameCount < Swift.min(count, log.count) && self[sameCount] == log[sameCount] { sameCount += 1 }
    var copy = self
    copy.truncate(to: sameCount)
    copy.append(contentsOf: log[sameCount...])
    return copy
  }
}

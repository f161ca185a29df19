/// A snapshot's data and configuration, stored on the heap so that copies of the snapshot share them.
final class SnapshotContent: Hashable, Sendable {
  let data: [UInt8]
  let confState: ConfState

  static let none = SnapshotContent(data: [], confState: ConfState())

  init(data: [UInt8], confState: ConfState) {
    self.data = data
    self.confState = confState
  }

  static func == (left: SnapshotContent, right: SnapshotContent) -> Bool {
    left === right || (left.data == right.data && left.confState == right.confState)
  }

  func hash(into hasher: inout Hasher) {
    hasher.combine(data)
    hasher.combine(confState)
  }
}

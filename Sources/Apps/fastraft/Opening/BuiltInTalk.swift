import Runs
import TextFormats

/// A built-in scenario that `fastraft lesson` lists and opens beside the lessons.
struct BuiltInTalk {
  let name: String
  let title: String
  let effort: String
  let teaches: String

  static let all: [BuiltInTalk] = [
    BuiltInTalk(
      name: "fast-raft-in-ten-minutes", title: "Fast Raft in ten minutes", effort: "10 min",
      teaches: "what the fast track gains, what it costs, and why it is safe")
  ]
}

extension BuiltInTalk {
  /// A file of the same name comes first.
  init?(named name: String) {
    guard !TextFile.exists(name), let talk = Self.all.first(where: { Keyword.match(name, in: [$0.name]) != nil }) else { return nil }
    self = talk
  }
}

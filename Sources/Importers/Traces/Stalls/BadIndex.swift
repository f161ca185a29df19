import Raft

/// What Go says about an index that is out of range, as in `index out of range [2] with length 2`.
enum BadIndex {
  case negative
  case beyond(length: Int)

  init?(_ events: RunEvents) {
    guard let failure = events.result.failure else { return nil }
    let text = events.source.text(of: events.source.events[Int(failure)].line)
    if text.includes("range [-") {
      self = .negative
      return
    }
    guard text.includes("with length "), let lastWord = text.split(separator: UInt8(ascii: " ")).last else { return nil }
    guard let length = Int(String(decoding: lastWord, as: UTF8.self)) else { return nil }
    self = .beyond(length: length)
  }
}

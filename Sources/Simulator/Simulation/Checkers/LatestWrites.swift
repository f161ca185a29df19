/// The last write of each key. Most reads return it, and then need no search of the key's whole history.
package struct LatestWrites: Sendable {
  private struct Key: PageKey, Sendable {
    let text: String

    var page: UInt64 { text.utf8.reduce(0) { $0 &* 31 &+ UInt64($1) } % 64 }
  }

  private struct Write: Sendable {
    let value: String
    /// Whether every earlier write of the key had been answered when this one began.
    let isAlone: Bool
    /// How many writes of the key have no answer, including this one.
    var openCount: Int
    var answered: Int = .max
  }

  private var writes = PagedDictionary<Key, Write>()

  package init() {}

  package mutating func begin(key: String, value: String) {
    let openCount: Int = writes[Key(text: key)]?.openCount ?? 0
    writes[Key(text: key)] = Write(value: value, isAlone: openCount == 0, openCount: openCount + 1)
  }

  package mutating func end(key: String, event: Int) {
    writes[Key(text: key)]?.openCount -= 1
    writes[Key(text: key)]?.answered = event
  }

  /// Whether a read that has just been answered can end any linearization of the operations before it.
  package func explains(readOf key: String, value: String?, invoked: Int) -> Bool {
    guard let last: Write = writes[Key(text: key)] else { return value == nil }
    return last.isAlone && last.answered < invoked && last.value == value
  }
}

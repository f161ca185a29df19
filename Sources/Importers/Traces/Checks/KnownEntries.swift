import Raft

/// What the trace has revealed about each entry, keyed by index and term, for the log matching check. The simulation's checker is not
/// reused because it stores whole entries, which would take too much memory for a trace with a million entries.
struct KnownEntries {
  struct Facts {
    /// The term of the preceding entry, or 0 if it is unknown.
    var previousTerm: Int = 0
    var value: Symbol?

    fileprivate func adding(_ other: Facts) -> Facts {
      Facts(previousTerm: previousTerm == 0 ? other.previousTerm : previousTerm, value: value ?? other.value)
    }
  }

  /// The first entry seen at each log index, starting at index 1. Most indexes only ever have one entry. Any further entries at the same
  /// index are stored in `others`.
  private var firsts: PagedArray<(term: Int, facts: Facts)> = PagedArray()
  private var others: [EntryPosition: Facts] = [:]

  /// Records facts about an entry, and returns those that were known before.
  mutating func add(_ facts: Facts, index: Int, term: Int) -> Facts {
    if index >= 1 && index <= firsts.count && firsts[index - 1].term == term {
      let seen: Facts = firsts[index - 1].facts
      firsts[index - 1] = (term, seen.adding(facts))
      return seen
    }
    let position = EntryPosition(term: Term(term), index: LogIndex(index))
    let seen: Facts = others[position] ?? Facts()
    if index == firsts.count + 1 { firsts.append((term, seen.adding(facts))) } else { others[position] = seen.adding(facts) }
    return seen
  }
}

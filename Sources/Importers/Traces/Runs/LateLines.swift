import Raft

/// Finds the lines that the threads of a killed cluster print after the next cluster has started.
struct LateLines {
  private static let reach: Int = 300

  private var terms: [Symbol: Int] = [:]
  private var applied: [Symbol: Int] = [:]

  /// Leaves such lines out. They come too late to show anything about the old cluster.
  static func remove(from segments: inout [Segment], _ source: ParsedTrace) {
    var previous: Int?
    for current in segments.indices where segments[current].hasEvents {
      defer { previous = current }
      guard let previous else { continue }
      let late: Set<Int32> = LateLines(after: segments[previous], source).lines(in: segments[current], source)
      if late.isEmpty { continue }
      segments[current] = segments[current].replacing(order: segments[current].order.filter { !late.contains($0) }, source)
      segments[current].lateLines = late.sorted()
    }
  }

  private init(after segment: Segment, _ source: ParsedTrace) {
    for index in segment.order {
      let event: ParsedEvent = source.events[Int(index)]
      guard let node = event.node else { continue }
      if let term = event.term { terms[node] = term }
      if case .apply(let index, _) = event.body { applied[node] = index }
    }
  }

  private func lines(in segment: Segment, _ source: ParsedTrace) -> Set<Int32> {
    let head: ArraySlice<Int32> = segment.order.prefix(Self.reach)
    guard head.contains(where: { source.events[Int($0)].term == 0 }) else { return [] }
    var late: Set<Int32> = []
    var highestTerm: Int = 0
    var highestIndex: Int = 0
    var applied: [Symbol: Int] = applied
    for index in head {
      let event: ParsedEvent = source.events[Int(index)]
      guard let node = event.node else { continue }
      var isLeading: Bool = false
      switch event.body {
      case .restart where highestTerm > 0: return late
      case .state(let report): isLeading = report.role == .leader
      case .send(let send): isLeading = send.details.entryCount != nil && send.details.lastIndex == nil
      case .log(let from, let entries): highestIndex = max(highestIndex, from + entries.count - 1)
      case .apply(let number, _):
        if number > highestIndex + 1 && number - 1 == applied[node] {
          late.insert(index)
          applied[node] = number
        } else {
          highestIndex = max(highestIndex, number)
        }
      default: break
      }
      guard let term = event.term else { continue }
      // A cluster reaches a term only through an election, and elections raise the term by one.
      let isAhead: Bool = term > highestTerm + 1 || (term > highestTerm && isLeading)
      if isAhead, let old = terms[node], old > 0, (old...old + 2).contains(term) {
        late.insert(index)
      } else {
        highestTerm = max(highestTerm, term)
      }
    }
    // If the cluster has nothing else, these lines are its own.
    return highestTerm > 0 ? late : []
  }
}

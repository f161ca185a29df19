/// Shortens a list by removing ever smaller chunks, from last to first, until no single element can be removed. This is delta debugging
/// (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002). The caller tries each candidate.
package struct DeltaDebugger<Element: Sendable>: Sendable {
  /// The shortest list so far.
  package private(set) var elements: [Element]
  private let keptCount: Int
  private var chunkSize: Int
  /// The end of the chunk that is tried next.
  private var end: Int
  private var hasShrunkInPass: Bool = false

  /// - Parameter keptCount: The number of leading elements that are never removed.
  package init(_ elements: [Element], keeping keptCount: Int = 0) {
    self.elements = elements
    self.keptCount = keptCount
    chunkSize = max(elements.count / 2, 1)
    end = elements.count
  }

  private var start: Int { max(end - chunkSize, keptCount) }

  /// The next list to try. Nil once the search is over.
  package var candidate: [Element]? { end > keptCount ? Array(elements[..<start] + elements[end...]) : nil }

  /// - Parameter shorter: What is left of the candidate, or nil if it failed.
  package mutating func finishTrial(keeping shorter: [Element]?) {
    if let shorter {
      elements = shorter
      hasShrunkInPass = true
    }
    end = min(start, elements.count)
    let needsAnotherPass = chunkSize > 1 || hasShrunkInPass
    guard end <= keptCount && needsAnotherPass else { return }
    chunkSize = max(chunkSize / 2, 1)
    end = elements.count
    hasShrunkInPass = false
  }
}

import Runs
import Simulation

/// A copy of a cluster on which one random schedule is tried, until a condition comes about.
struct Walker {
  private(set) var cluster: Cluster
  private(set) var inputs: [Input] = []
  /// Whether the condition has come about in the last input.
  private(set) var hasSucceeded: Bool = false

  private let number: Int
  private var tracker: ConditionTracker
  private var drawCount: UInt64 = 0

  /// - Parameter number: Decides all random choices.
  init(number: Int, from cluster: Cluster, tracker: ConditionTracker) {
    self.number = number
    self.cluster = cluster
    self.tracker = tracker
  }

  mutating func apply(_ input: Input) {
    guard !hasSucceeded else { return }
    let record = cluster.apply(input)
    if case .impossible? = record.facts.first { return }
    inputs.append(input)
    hasSucceeded = tracker.news(of: record, in: Run(lookingAt: cluster)) != nil
  }

  mutating func draw<Element>(from elements: [Element]) -> Element? {
    elements.isEmpty ? nil : elements[draw(below: elements.count)]
  }

  mutating func draw(below count: Int) -> Int {
    drawCount += 1
    return Int(cluster.randomness.draw(.action, subject: UInt64(number), ordinal: drawCount, below: UInt64(count)))
  }

  mutating func shuffled<Element>(_ elements: [Element]) -> [Element] {
    var result = elements
    for position in result.indices.dropFirst() { result.swapAt(position, draw(below: position + 1)) }
    return result
  }

  /// At least one of the elements, in random order. Every size is equally likely, so that "all but one" is common in a large cluster too.
  mutating func drawSome<Element>(of elements: [Element]) -> [Element] {
    if elements.isEmpty { return [] }
    let count = 1 + draw(below: elements.count)
    return Array(shuffled(elements).prefix(count))
  }
}

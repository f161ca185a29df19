/// Recognizes a program in which every node prints `reset` when it starts, which would split one cluster into many runs.
struct ResetPerNode: Sendable {
  static let problem: String =
    "each node prints its own reset, so the cluster cannot be followed; print one reset per cluster, and restart when a node starts "
    + "again (if you use lab_trace.go, update it)"

  /// Two resets may be a cluster of one node and then a larger one.
  private static let resetsMin: Int = 3

  /// The line at which the pattern became clear.
  private(set) var line: SourceLine?
  /// The resets in a row that were each followed by exactly one new node, and those nodes.
  private var resetCount: Int = 0
  private var nodes: Set<Symbol> = []
  private var file: Int32 = 0

  mutating func record(_ event: ParsedEvent) {
    guard line == nil else { return }
    if case .reset(nil) = event.body {
      if nodes.count != resetCount || event.line.file != file { self = ResetPerNode() }
      resetCount += 1
      file = event.line.file
    }
    guard resetCount > 0 else { return }
    if let node = event.node { nodes.insert(node) }
    if nodes.count > resetCount || Self.showsWholeCluster(event) { self = ResetPerNode() }
    if nodes.count >= Self.resetsMin { line = event.line }
  }

  /// Whether a new test begins, or the nodes so far work as a cluster.
  private static func showsWholeCluster(_ event: ParsedEvent) -> Bool {
    switch event.body {
    case .reset(let test): test != nil
    case .state(let report): report.role == .leader
    case .apply: true
    default: false
    }
  }
}

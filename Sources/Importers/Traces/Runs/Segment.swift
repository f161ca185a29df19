import Raft

/// Events that come from one file and, once the file has been split, belong to one cluster.
struct Segment {
  var title: Symbol?
  /// The events, as indexes into `ParsedTrace.events`.
  private(set) var order: [Int32] = []
  /// The nodes that report their own state or messages. Crashes and client calls do not count, because a test harness may report those for
  /// any node.
  private(set) var nodes: Set<Symbol> = []
  private(set) var hasEvents: Bool = false
  var result: TestResult = .unknown
  /// Whether another test ran at the same time.
  var isParallel: Bool = false
  /// The lines that were left out because the previous cluster printed them.
  var lateLines: [Int32] = []

  init(title: Symbol? = nil) { self.title = title }

  init(_ indexes: some Sequence<Int32>, title: Symbol? = nil, _ source: ParsedTrace) {
    self.title = title
    for index in indexes { append(index, source) }
  }

  mutating func append(_ index: Int32, _ source: ParsedTrace) {
    order.append(index)
    let event: ParsedEvent = source.events[Int(index)]
    switch event.body {
    case .note, .gap, .reset: break
    case .call, .return, .crash, .restart: hasEvents = true
    default:
      hasEvents = true
      if let node = event.node { nodes.insert(node) }
    }
  }

  /// Returns a segment of the same test with other events.
  func replacing(order indexes: some Sequence<Int32>, _ source: ParsedTrace) -> Segment {
    var segment = Segment(indexes, title: title, source)
    segment.result = result
    segment.isParallel = isParallel
    segment.lateLines = lateLines
    return segment
  }
}

enum TestResult: Hashable, Sendable {
  case unknown, passed
  /// Holds the line that best explains the failure, as an index into `ParsedTrace.events`.
  case failed(Int32)

  var failure: Int32? { if case .failed(let index) = self { index } else { nil } }
}

extension ParsedEvent {
  /// The term that a `state` or `send` event reports.
  var term: Int? {
    switch body {
    case .state(let report): report.term
    case .send(let send): send.details.term
    default: nil
    }
  }

  /// Whether the event can be the first with a term in a new cluster.
  var canBeginCluster: Bool {
    guard case .state(let report) = body else { return false }
    return report.term == 0 || (report.term == 1 && report.role == .candidate)
  }
}

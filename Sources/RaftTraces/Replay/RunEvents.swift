import Raft

/// The events of one run, in the order in which they are shown and checked.
struct RunEvents: RandomAccessCollection, Sendable {
  let source: TraceSource
  /// The run's events, as indexes into `source.events`.
  let order: [Int32]
  /// The name of the test, if the file has one.
  let title: String?
  /// Whether all events come from one file, in which case they are listed in the order in which they happened.
  let isTotallyOrdered: Bool

  var startIndex: Int { 0 }
  var endIndex: Int { order.count }
  subscript(position: Int) -> TraceEvent { source.events[Int(order[position])] }
}

extension RunEvents {
  /// The events of one file between two `reset` events, each of which starts a new run.
  private struct Segment {
    var title: Symbol?
    var order: [Int32] = []
    /// The nodes that report their own state or messages in this segment. Crashes and client calls do not count, because a test harness may
    /// report those for any node.
    var nodes: Set<Symbol> = []
    var hasEvents: Bool = false
  }

  /// Splits the files into runs. Files that cover different nodes are merged into one run. If each file covers the whole cluster, the files
  /// are treated as separate runs.
  static func runs(in source: TraceSource) -> [RunEvents] {
    var files: [[Segment]] = segments(in: source).filter { $0.contains { $0.hasEvents } }
    let clusters: [Set<Symbol>] = files.map { $0.reduce(into: []) { $0.formUnion($1.nodes) } }.filter { $0.count > 1 }
    let groups: [[Segment]]
    if clusters.dropFirst().contains(where: { $0.intersection(clusters[0]).count > 1 }) {
      groups = files.joined().map { [$0] }
    } else {
      // If all files have the same number of segments, the nth segment of each belongs to the nth run, and an empty segment means that the
      // node took no part in that run. If the numbers differ, drop the empty segments.
      if Set(files.map { $0.count }).count > 1 { files = files.map { $0.filter { $0.hasEvents } } }
      groups = (0..<(files.map { $0.count }.max() ?? 0)).map { run in files.compactMap { run < $0.count ? $0[run] : nil } }
    }
    return groups.map { $0.filter { $0.hasEvents } }.filter { !$0.isEmpty }.map { (parts: [Segment]) -> RunEvents in
      RunEvents(
        source: source, order: parts.count == 1 ? parts[0].order : merge(parts, source),
        title: parts.lazy.compactMap { $0.title }.first.map { source.symbols[$0] }, isTotallyOrdered: parts.count == 1)
    }
  }

  private static func segments(in source: TraceSource) -> [[Segment]] {
    var finished: [[Segment]] = source.files.map { _ in [] }
    var open: [Segment] = source.files.map { _ in Segment() }
    for (position, event) in source.events.enumerated() {
      let file: Int = Int(event.line.file)
      switch event.body {
      case .reset(let title):
        finished[file].append(open[file])
        open[file] = Segment(title: title ?? (open[file].hasEvents ? nil : open[file].title))
        continue
      case .note, .gap: break
      case .call, .return, .crash, .restart: open[file].hasEvents = true
      default:
        open[file].hasEvents = true
        if let node = event.node { open[file].nodes.insert(node) }
      }
      open[file].order.append(Int32(position))
    }
    return zip(finished, open).map { $0 + [$1] }
  }

  /// Merges the events of several files, preserving each file's order and placing every receive after its send. Within those constraints,
  /// events are ordered by timestamp or, if there are no timestamps, by their relative position in their file.
  private static func merge(_ segments: [Segment], _ source: TraceSource) -> [Int32] {
    // If a node appears in several files, assume that it restarted between them, and concatenate the files in the order given.
    var parts: [Segment] = []
    for segment in segments {
      if let same = parts.firstIndex(where: { !$0.nodes.isDisjoint(with: segment.nodes) }) {
        parts[same].order += segment.order
      } else {
        parts.append(segment)
      }
    }
    func key(_ id: Symbol, _ receiver: Symbol) -> Int { Int(id.number) << 32 | Int(receiver.number) }
    var unsent: Set<Int> = []
    for position in parts.lazy.flatMap({ $0.order }) {
      if case .send(let send) = source.events[Int(position)].body, let id = send.id { unsent.insert(key(id, send.to)) }
    }
    var (order, next, times): ([Int32], [Int], [Int]) = ([], parts.map { _ in 0 }, parts.map { _ in .min })
    while true {
      var best: (rank: (isBlocked: Int, time: Int, progress: Int), part: Int)?
      for part in parts.indices where next[part] < parts[part].order.count {
        let event: TraceEvent = source.events[Int(parts[part].order[next[part]])]
        times[part] = event.time ?? times[part]
        var isBlocked: Bool = false
        if case .receive(let id) = event.body, let node = event.node { isBlocked = unsent.contains(key(id, node)) }
        let rank: (Int, Int, Int) = (isBlocked ? 1 : 0, times[part], (next[part] << 30) / parts[part].order.count)
        if best.map({ rank < $0.rank }) ?? true { best = (rank, part) }
      }
      guard let part = best?.part else { return order }
      let position: Int32 = parts[part].order[next[part]]
      if case .send(let send) = source.events[Int(position)].body, let id = send.id { unsent.remove(key(id, send.to)) }
      order.append(position)
      next[part] += 1
    }
  }
}

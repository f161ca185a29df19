import Raft

/// The events of one run, in the order in which they are shown and checked.
struct RunEvents: RandomAccessCollection, Sendable {
  let source: ParsedTrace
  /// The run's events, as indexes into `source.events`.
  let order: [Int32]
  /// The name of the test, if the file has one.
  let title: String?
  /// Whether the events are listed in the order in which they happened. If not, only each node's own events are.
  let isTotallyOrdered: Bool
  let spansFiles: Bool
  let result: TestResult
  /// Whether another test ran at the same time.
  let isParallel: Bool
  /// What was done to bring the events into order, as sentences.
  let notes: [String]

  var startIndex: Int { 0 }
  var endIndex: Int { order.count }
  subscript(position: Int) -> ParsedEvent { source.events[Int(order[position])] }

  /// Whether the line that explains the test's failure has one of these lowercase words. Spaces don't count.
  func failure(mentions words: [String]) -> Bool {
    guard let index = result.failure else { return false }
    let letters = Array(source.text(of: source.events[Int(index)].line)).letters
    return words.contains(where: letters.includes)
  }
}

extension RunEvents {
  /// Splits the files into runs. Files that cover different nodes are merged into one run. If each file covers the whole cluster, the files
  /// are treated as separate runs.
  static func runs(in source: ParsedTrace) -> [RunEvents] {
    let streams: [[Int32]] = FileLayout.files(in: source).flatMap { FileLayout.blocksByNode($0, source) ?? [$0] }
    var files: [[Segment]] = segments(in: streams, source).filter { $0.contains { $0.hasEvents } }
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
      guard parts.count == 1, let blocks = FileLayout.blocksByNode(parts[0].order, source) else { return RunEvents(parts, source) }
      return RunEvents(blocks.map { parts[0].replacing(order: $0, source) }, source)
    }
  }

  private static func segments(in streams: [[Int32]], _ source: ParsedTrace) -> [[Segment]] {
    let sections: [[Segment]] = streams.map { TestSections.split($0, source) }
    var clusters: [[Segment]] = sections.map { $0.flatMap { ClusterSplitter.split($0, source) } }
    // With a file for each node, a new cluster shows in most of the files. A single node that starts over has lost its state.
    let single: [Int] = sections.indices.filter {
      sections[$0].allSatisfy { $0.nodes.count <= 1 } && sections[$0].contains { !$0.nodes.isEmpty }
    }
    if 2 * single.count(where: { clusters[$0].count > sections[$0].count }) <= single.count {
      for stream in single { clusters[stream] = sections[stream] }
    }
    for stream in clusters.indices {
      LateLines.remove(from: &clusters[stream], source)
      TestSections.assignResults(&clusters[stream], source)
    }
    return clusters
  }

  private init(_ parts: [Segment], _ source: ParsedTrace) {
    func file(_ index: Int32?) -> Int { Int(source.events[Int(index ?? 0)].line.file) }
    var notes: [String] = []
    if Set(parts.map { file($0.order.first) }).count < parts.count {
      notes.append("The file is grouped by node, so its events were put in order as if each node had a file of its own.")
    }
    if let part = parts.first(where: { file($0.order.first) != file($0.order.last) }) {
      let oldest: String = source.files[file(part.order.first)]
      let newest: String = source.files[file(part.order.last)]
      notes.append("The files seem to be rotated, so they were joined, from \(oldest) to \(newest).")
    }
    let late: [Int32] = parts.flatMap { $0.lateLines }
    if let first = late.first {
      let place: String = source.place(of: source.events[Int(first)].line)
      notes.append("Lines that killed nodes of the previous cluster printed were left out: \(late.count), first at \(place).")
    }
    (self.source, self.notes, isTotallyOrdered) = (source, notes, parts.count == 1)
    order = parts.count == 1 ? parts[0].order : Self.merge(parts, source)
    title = parts.lazy.compactMap { $0.title }.first.map { source.symbols[$0] }
    spansFiles = Set(parts.flatMap { [file($0.order.first), file($0.order.last)] }).count > 1
    result = (parts.first { $0.result.failure != nil } ?? parts.first { $0.result == .passed })?.result ?? .unknown
    isParallel = parts.contains { $0.isParallel }
  }

  /// Merges the events of several files, preserving each file's order and placing every receive after its send. Within those constraints,
  /// events are ordered by timestamp or, if there are no timestamps, by their relative position in their file.
  private static func merge(_ segments: [Segment], _ source: ParsedTrace) -> [Int32] {
    // If a node appears in several files, assume that it restarted between them, and concatenate the files in the order given.
    var parts: [Segment] = []
    for segment in segments {
      if let same = parts.firstIndex(where: { !$0.nodes.isDisjoint(with: segment.nodes) }) {
        for index in segment.order { parts[same].append(index, source) }
      } else {
        parts.append(segment)
      }
    }
    func key(_ id: Symbol, _ receiver: Symbol) -> Int64 { id.key(to: receiver.number) }
    var unsent: Set<Int64> = []
    for position in parts.lazy.flatMap({ $0.order }) {
      if case .send(let send) = source.events[Int(position)].body, let id = send.id { unsent.insert(key(id, send.to)) }
    }
    var order: [Int32] = []
    var next: [Int] = parts.map { _ in 0 }
    var times: [Int64] = parts.map { _ in .min }
    while true {
      var best: (rank: (isBlocked: Int, time: Int64, progress: Int64), part: Int)?
      for part in parts.indices where next[part] < parts[part].order.count {
        let event: ParsedEvent = source.events[Int(parts[part].order[next[part]])]
        times[part] = event.time ?? times[part]
        var isBlocked: Bool = false
        if case .receive(let id) = event.body, let node = event.node { isBlocked = unsent.contains(key(id, node)) }
        let rank: (Int, Int64, Int64) = (isBlocked ? 1 : 0, times[part], (Int64(next[part]) << 30) / Int64(parts[part].order.count))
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

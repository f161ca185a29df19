import Raft

/// Undoes two things that happen to a program's output: rotation into several files, and grouping by node into one.
enum FileLayout {
  /// Returns the events of each file, with the parts of a rotated file joined from oldest to newest.
  static func files(in source: ParsedTrace) -> [[Int32]] {
    var files: [[Int32]] = source.files.map { _ in [] }
    for index in source.events.indices { files[Int(source.events[index].line.file)].append(Int32(index)) }
    guard files.count > 1 else { return files }
    let parts: [Part] = files.indices.map { Part(Segment(files[$0], source), name: source.files[$0], source) }
    var groups: [[Part]] = []
    for part in parts {
      if let group = groups.firstIndex(where: { $0[0].isRelated(to: part) }) { groups[group].append(part) } else { groups.append([part]) }
    }
    return groups.flatMap { (group: [Part]) -> [[Int32]] in
      let starts: Int = group.count { $0.beginsCluster }
      guard group.count > 1, starts == 1 || (starts == 0 && group.contains { $0.hasSuffix }) else { return group.map { $0.segment.order } }
      return [oldestFirst(group).flatMap { $0.segment.order }]
    }
  }

  private struct Part {
    let segment: Segment
    /// The name without digits and punctuation, and the digits that it had.
    let stem: [UInt8]
    let digits: [UInt8]
    /// Whether the name ends in a number, as in `run.log.1` or `run.log-20260101`.
    let hasSuffix: Bool
    let beginsCluster: Bool
    /// Values that grow as a cluster runs, from the beginning of the file. They are compared in this order.
    let age: [Int64]

    init(_ segment: Segment, name: String, _ source: ParsedTrace) {
      let bytes: [UInt8] = Array(name.utf8)
      let number: Int = bytes.reversed().prefix { $0 &- 0x30 < 10 }.count
      self.segment = segment
      stem = bytes.filter { $0 >= 0x41 && $0 != 0x5F }
      digits = bytes.filter { $0 &- 0x30 < 10 }
      hasSuffix = number > 0 && number < bytes.count && ".-_".utf8.contains(bytes[bytes.count - number - 1])
      let head: [ParsedEvent] = segment.order.prefix(1000).map { source.events[Int($0)] }
      let first: ParsedEvent? = head.first { $0.term != nil }
      beginsCluster = first?.canBeginCluster ?? false
      let commit: Int? = head.lazy.compactMap { if case .state(let report) = $0.body { report.commit } else { nil } }.first
      age = [beginsCluster ? 0 : 1, head.lazy.compactMap { $0.time }.first ?? 0, Int64(first?.term ?? 0), Int64(commit ?? 0)]
    }

    func isRelated(to other: Part) -> Bool {
      // One node's files may instead be those of its successive processes, which are given in order.
      let isCluster: Bool = segment.nodes.count > 1 || other.segment.nodes.count > 1
      return stem == other.stem && !segment.nodes.isDisjoint(with: other.segment.nodes) && (isCluster || hasSuffix || other.hasSuffix)
    }
  }

  /// Sorts the parts by their numbers, in the direction that the events suggest. Most tools give the oldest file the highest number.
  private static func oldestFirst(_ parts: [Part]) -> [Part] {
    let rising: [Part] = parts.sorted {
      $0.digits.count != $1.digits.count ? $0.digits.count < $1.digits.count : $0.digits.lexicographicallyPrecedes($1.digits)
    }
    func errors(_ order: [Part]) -> Int { zip(order, order.dropFirst()).count { $1.age.lexicographicallyPrecedes($0.age) } }
    // The file without a number is the newest if the numbers are dates.
    let falling: [Part] = rising.reversed()
    let dated: [Part] = rising.dropFirst() + [rising[0]]
    let orders: [[Part]] = rising[1].digits.count - rising[0].digits.count > 5 ? [dated, falling] : [falling, dated, rising]
    return orders.min { errors($0) < errors($1) } ?? parts
  }

  /// If all of one node's events come before all of the next node's, although they cannot have happened in that order, returns the events
  /// of each node.
  static func blocksByNode(_ order: [Int32], _ source: ParsedTrace) -> [[Int32]]? {
    var starts: [Int] = []
    var nodes: [Symbol] = []
    for position in order.indices {
      let event: ParsedEvent = source.events[Int(order[position])]
      if case .note = event.body { continue }
      guard let node = event.node, node != nodes.last else { continue }
      if nodes.contains(node) || nodes.count == TraceLimits.nodes { return nil }
      nodes.append(node)
      // The lines before a node's first event, such as the name of the test, are its own.
      var start: Int = position
      while start > 0, source.events[Int(order[start - 1])].node == nil, source.testLines[order[start - 1]]?.kind ?? .heading == .heading {
        start -= 1
      }
      starts.append(starts.isEmpty ? 0 : start)
    }
    guard nodes.count > 1 else { return nil }
    let blocks: [[Int32]] = zip(starts, starts.dropFirst() + [order.count]).map { Array(order[$0..<$1]) }
    return isOutOfOrder(blocks, source) ? blocks : nil
  }

  private static func isOutOfOrder(_ blocks: [[Int32]], _ source: ParsedTrace) -> Bool {
    var received: Set<[Symbol]> = []
    var time: Int64 = .min
    var hasCommit: Bool = false
    for block in blocks {
      let events: LazyMapSequence<[Int32], ParsedEvent> = block.lazy.map { source.events[Int($0)] }
      if let first = events.compactMap({ $0.time }).first, first < time { return true }
      // A node begins in term 0 after another has committed, and still takes part.
      if hasCommit && events.first(where: { $0.term != nil })?.term == 0 && events.contains(where: { $0.term ?? 0 > 0 }) { return true }
      for event in events {
        time = event.time ?? time
        if case .state(let report) = event.body, report.commit ?? 0 > 0 { hasCommit = true }
        if case .receive(let id) = event.body, let node = event.node { received.insert([id, node]) }
        if case .send(let send) = event.body, let id = send.id, send.to != event.node, received.contains([id, send.to]) { return true }
      }
    }
    return false
  }
}

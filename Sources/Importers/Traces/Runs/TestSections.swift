import Raft

/// Divides a program's output among its tests, by the lines that the test framework printed.
enum TestSections {
  /// How many events other threads may print after an error has ended the process.
  private static let eventsAfterErrorMax: Int = 50

  /// Splits the events at each `reset` and each top-level test. The output of parallel tests goes to the test that Go names.
  static func split(_ stream: [Int32], _ source: ParsedTrace) -> [Segment] {
    var sections: [Segment] = [Segment()]
    var current: Int = 0
    var byName: [Symbol: Int] = [:]
    var running: [Int] = []
    func begin(_ title: Symbol?) {
      sections.append(Segment(title: title))
      current = sections.count - 1
      if let title { byName[title] = current }
    }
    for index in stream {
      switch source.events[Int(index)].body {
      case .reset(let title):
        let section: Segment = sections[current]
        // A reset at the start of a test adds nothing. Any crashes before it are those of the previous test's nodes.
        guard title == nil, section.title != nil, section.nodes.isEmpty, section.order.allSatisfy({ isNoteOrCrash($0, source) }) else {
          // If only late lines of the previous cluster came before the reset, the test's name belongs to what follows.
          let hasOwnCluster: Bool = section.order.count > 50 || section.order.contains { source.events[Int($0)].canBeginCluster }
          begin(title ?? (hasOwnCluster ? nil : section.title))
          continue
        }
        sections[current] = section.replacing(order: section.order.filter { source.events[Int($0)].node == nil }, source)
        continue
      case .note:
        guard let line = source.testLines[index] else { break }
        let known: Int? = line.test.flatMap { byName[$0] }
        switch line.kind {
        case .report: begin(line.name)
        case .failed where known == nil && precedesBufferedEvents(index, source): begin(line.name)
        case .passed, .failed: if line.name == line.test { running.removeAll { $0 == known } }
        case .resume, .switched:
          current = known ?? current
          guard line.kind == .resume else { break }
          // Parallel subtests share their parent's section.
          if running.contains(current) && line.name != line.test { sections[current].isParallel = true }
          if !running.contains(current) { running.append(current) }
          for section in running.suffix(2) where running.count > 1 { sections[section].isParallel = true }
        default: break
        }
      default: break
      }
      sections[current].append(index, source)
    }
    return sections
  }

  private static func isNoteOrCrash(_ index: Int32, _ source: ParsedTrace) -> Bool {
    switch source.events[Int(index)].body {
    case .note, .crash: true
    default: false
    }
  }

  /// Without `-v`, Go prints a failed test's `t.Log` lines after its verdict, and indents them.
  private static func precedesBufferedEvents(_ index: Int32, _ source: ParsedTrace) -> Bool {
    guard Int(index) + 1 < source.events.count else { return false }
    let next: ParsedEvent = source.events[Int(index) + 1]
    return next.node != nil && source.text(of: next.line).starts(with: "    ".utf8)
  }

  /// Gives each segment the result of its test, and the test's name if it has none yet.
  static func assignResults(_ segments: inout [Segment], _ source: ParsedTrace) {
    var hasFailure: Bool = false
    var byName: [Symbol: Int] = [:]
    let clusters: [Int] = segments.indices.filter { segments[$0].hasEvents }
    let reasons: [(error: Int32?, message: Int32?)] = segments.map { Self.reasons(in: $0, source) }
    for own in segments.indices {
      if let title = segments[own].title, segments[own].hasEvents { byName[title] = own }
      for (index, line) in lines(in: segments[own], source) {
        switch line.kind {
        case .passed, .failed, .report:
          var target: Int = line.name.flatMap { byName[$0] } ?? own
          if line.kind == .report && !segments[target].hasEvents && clusters.count == 1 && segments[clusters[0]].title == nil {
            target = clusters[0]
          }
          // A test may start several clusters, one after the other. It fails in the last.
          if line.kind != .report, target < own, segments[own].hasEvents, segments[target].result.failure == nil,
            (target + 1...own).allSatisfy({ segments[$0].title == nil })
          {
            for later in target + 1...own { segments[later].title = segments[target].title }
            target = own
          }
          if line.kind == .passed, let name = line.name {
            for earlier in (0..<target).reversed().prefix(while: { segments[$0].title == name && segments[$0].result == .unknown }) {
              segments[earlier].result = .passed
            }
          }
          if let name = line.name, segments[target].title != name, segments[target].title != line.test {
            // The verdict may be that of a later test, which printed no events.
            guard segments[target].title == nil, segments[target].result != .passed else { continue }
            segments[target].title = name
          }
          guard segments[target].result.failure == nil || line.kind == .report else { continue }
          let reason: (error: Int32?, message: Int32?) = reasons[line.kind == .report ? own : target]
          segments[target].result = line.kind == .passed ? .passed : .failed(reason.error ?? reason.message ?? index)
          hasFailure = hasFailure || line.kind != .passed
        case .heading: if segments[own].result == .passed && line.name == nil { segments[own].result = .unknown }
        case .exit: if !hasFailure && segments[own].result == .unknown { segments[own].result = .failed(reasons[own].error ?? index) }
        case .allPassed: for other in 0...own where segments[other].result == .unknown { segments[other].result = .passed }
        default: break
        }
      }
      // A panic or log.Fatal ends the process without a verdict.
      guard own == segments.count - 1, segments[own].result == .unknown, let error = reasons[own].error else { continue }
      let laterEventCount = segments[own].order.reversed().prefix { $0 != error }.count { source.events[Int($0)].node != nil }
      // Nodes that are processes of their own carry on after their tester has timed out.
      let isTimeout = source.text(of: source.events[Int(error)].line).includes("test timed out")
      if isTimeout || laterEventCount < eventsAfterErrorMax { segments[own].result = .failed(error) }
    }
  }

  private static func lines(in segment: Segment, _ source: ParsedTrace) -> [(index: Int32, line: TestLine)] {
    source.testLines.isEmpty ? [] : segment.order.compactMap { index in source.testLines[index].map { (index, $0) } }
  }

  private static func reasons(in segment: Segment, _ source: ParsedTrace) -> (error: Int32?, message: Int32?) {
    let lines: [(index: Int32, line: TestLine)] = Self.lines(in: segment, source)
    return (lines.first { $0.line.kind == .error }?.index, lines.last { $0.line.kind == .message }?.index)
  }
}

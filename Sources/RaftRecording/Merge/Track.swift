import Raft

/// The recordings of one node, one behind the other, with the node as it is at the present place in them.
struct Track: Sendable {
  /// What comes next, and when.
  struct Next: Sendable {
    var time: UInt64
    var event: MergedStep.Event
    /// Tells the message that is to arrive from others, if one is.
    var messageKey: UInt64?
  }

  let id: NodeID
  /// What is to happen next; nil at the end.
  private(set) var next: Next? {
    didSet {
      nextTime = next?.time
      nextArrival = nil
      if let key = next?.messageKey, case .takes(.step(let message)) = next?.event { nextArrival = (message.from, key) }
    }
  }
  /// When it is to happen.
  private(set) var nextTime: UInt64?
  /// Who has sent the message that is to arrive next, if one is, and what tells it from others.
  private(set) var nextArrival: (sender: NodeID, key: UInt64)?
  private(set) var report: MergeReport.NodeReport
  /// Whether the node is known now.
  private(set) var isKnown = false
  /// Whether everything that has come was taken, and more is to come. It is stored, since to compute it would copy the track.
  private(set) var isDrained = false

  private var files: ArraySlice<Recording>
  private var current: Recording?
  private var replay: NodeReplay?
  /// The end of the recording before, if the next one may go on there.
  private var former: NodeReplay?
  /// The heading of the recording that was opened last.
  private var lastHeading: Heading?

  /// - Parameter files: the node's recordings, the oldest first.
  init(_ id: NodeID, _ files: [Recording], _ mail: Mail) {
    self.id = id
    self.files = files[...]
    report = MergeReport.NodeReport(id: id, times: files[0].time...files[0].time)
    report.fileCount = files.count
    fetch(mail)
  }

  /// Lets happen what is next.
  ///
  /// - Returns: what left the node by that.
  mutating func advance(_ mail: Mail) -> [Message] {
    var messages: [Message] = []
    let event = next?.event
    next = nil
    switch event {
    case .begins(let heading, _): begin(heading)
    case .takes(let input): messages = take(input)
    case .ends: isKnown = false
    case nil: return []
    }
    if nextTime == nil { fetch(mail) }
    return messages
  }

  private mutating func begin(_ heading: Heading) {
    replay = NodeReplay(heading)
    isKnown = true
  }

  private mutating func take(_ input: NodeInput) -> [Message] {
    do throws(RecordingError) {
      guard let ready = try replay?.take(input) else { return [] }
      return ready.messages.flatMap { $0.kind == .storageAppend ? $0.responses : [$0] }.filter { $0.to != id && !$0.to.isLocalThread }
    } catch {
      lose("\(current?.name ?? "") \(error)")
      return []
    }
  }

  /// Looks for what comes next, and compares the node with what was noted on the way.
  private mutating func fetch(_ mail: Mail) {
    isDrained = false
    while nextTime == nil {
      guard current != nil else { return openNext() }
      let item: RecordedItem?
      do throws(RecordingError) { item = try current?.next() } catch {
        lose("\(current?.name ?? "") \(error)")
        continue
      }
      let time = current?.time ?? 0
      report.times = report.times.lowerBound...max(time, report.times.upperBound)
      switch item {
      case .input(let input):
        if !input.isReading { report.inputCount += 1 }
        next = Next(time: time, event: .takes(input), messageKey: input.sender(to: id).map(mail.key))
      case .mark(let mark):
        report.comparedCount += 1
        if let difference = replay?.difference(from: mark) { lose("\(current?.name ?? ""): \(difference)") }
      case nil where current?.isOpen == true:
        isDrained = true
        return
      case nil: end(at: time)
      }
    }
  }

  /// Gives the present recording up: what follows in it means nothing any more.
  private mutating func lose(_ problem: String) {
    report.problems.append(problem)
    next = Next(time: current?.time ?? 0, event: .ends("its recording and the protocol part here: \(problem)"))
    current = nil
    former = nil
  }

  private mutating func end(at time: UInt64) {
    guard let ended = current else { return }
    former = replay
    current = nil
    var reason = MergedStep.endOfRecording
    if let endOfStream = ended.endOfStream {
      reason = endOfStream
    } else if case .torn(let byte) = ended.ending {
      report.problems.append("\(ended.name) is torn: it ends within the record at byte \(byte)")
      reason = "its recording is torn here"
    }
    if !isContinued { next = Next(time: time, event: .ends(reason)) }
  }

  /// Whether the next recording begins where the last one has ended.
  private var isContinued: Bool {
    guard let heading = files.first?.heading, let former, let before = lastHeading else { return false }
    return heading.recorderStart == before.recorderStart && heading.inputCount == former.inputCount
  }

  private static func words(forGapBefore name: String, isSameLife: Bool, _ missing: UInt64?) -> String {
    if !isSameLife { return "what it did between its end and its next start, before \(name)" }
    return missing.map { "\($0) inputs before \(name)" } ?? "what it did before \(name)"
  }

  private mutating func openNext() {
    guard let file = files.first else { return }
    let heading = file.heading
    let beginning: MergedStep.Beginning
    if isContinued {
      beginning = .continues
      report.comparedCount += 1
      if let difference = former?.difference(from: heading) { report.problems.append("\(file.name): \(difference)") }
    } else if let before = lastHeading {
      if heading.time < report.times.upperBound {
        report.problems.append("\(file.name) begins before the recording before it has ended: two nodes have this name")
      }
      let missing = heading.recorderStart == before.recorderStart ? former.map { heading.inputCount &- $0.inputCount } : nil
      report.gaps.append(Self.words(forGapBefore: file.name, isSameLife: heading.recorderStart == before.recorderStart, missing))
      beginning = .afterGap(missingInputs: missing)
    } else {
      beginning = .first
      if heading.inputCount > 0 { report.gaps.append("\(heading.inputCount) inputs before \(file.name)") }
    }
    files.removeFirst()
    lastHeading = heading
    current = file
    next = Next(time: heading.time, event: .begins(heading, beginning))
  }
}

/// A node that runs: more comes all the time.
extension Track {
  /// Adds what the node's next stream begins with.
  mutating func add(_ recording: Recording, _ mail: Mail) {
    files.append(recording)
    report.fileCount += 1
    if nextTime == nil { fetch(mail) }
  }

  /// Changes the stream that was added last: it has brought more, or has ended.
  mutating func changeStream(_ mail: Mail, _ change: (inout Recording) -> Void) {
    if files.isEmpty {
      guard current != nil else { return }
      change(&current!)
    } else {
      change(&files[files.endIndex - 1])
    }
    if nextTime == nil { fetch(mail) }
  }

  /// Whether more is to come.
  var isOpen: Bool { (files.last ?? current)?.isOpen == true }

  /// Where its latest recording comes from.
  var name: String { (files.last ?? current)?.name ?? "" }

}

extension NodeInput {
  /// The message that has come from another node, if the input is one.
  func sender(to id: NodeID) -> Message? {
    guard case .step(let message) = self, message.from != id, message.from != noNode, !message.from.isLocalThread else { return nil }
    return message
  }
}

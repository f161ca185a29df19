import Raft

/// One node's recordings in order, together with its replayed state at the current position.
struct NodeTimeline: Sendable {
  /// The next event and its timestamp.
  struct Next: Sendable {
    var time: UInt64
    var event: MergedStep.Event
    /// The fingerprint of the received message, if the event is a receive.
    var messageKey: UInt64?
  }

  let id: NodeID
  /// The next event, or nil at the end.
  private(set) var next: Next? {
    didSet {
      nextTime = next?.time
      nextArrival = nil
      if let key = next?.messageKey, case .takes(.step(let message)) = next?.event { nextArrival = (message.from, key) }
    }
  }
  /// The timestamp of the next event.
  private(set) var nextTime: UInt64?
  /// The sender and fingerprint of the message, if the next event is a receive.
  private(set) var nextArrival: (sender: NodeID, key: UInt64)?
  private(set) var report: MergeReport.NodeReport
  /// Whether the node's state at the current position is known, which is the case only if a recording covers that position.
  private(set) var isKnown = false
  /// Whether a live stream has been fully consumed and is waiting for data. Stored because computing it would copy the timeline.
  private(set) var isDrained = false

  private var files: [Recording]
  private var current: Recording?
  private var replay: NodeReplay?
  /// The final state of the previous recording, kept in case the next one continues from it.
  private var former: NodeReplay?
  /// The header of the most recently opened recording.
  private var lastHeader: RecordingHeader?

  /// Creates a timeline from the node's recordings, which must be ordered oldest first.
  init(_ id: NodeID, _ files: [Recording], _ inFlight: InFlightMessages) {
    self.id = id
    self.files = files
    report = MergeReport.NodeReport(id: id, times: files[0].time...files[0].time)
    report.fileCount = files.count
    fetch(inFlight)
  }

  /// Applies the next event.
  ///
  /// - Returns: The messages that the node sent as a result.
  mutating func advance(_ inFlight: InFlightMessages) -> [Message] {
    var messages: [Message] = []
    let event = next?.event
    next = nil
    switch event {
    case .begins(let header, _): begin(header)
    case .takes(let input): messages = take(input)
    case .ends: isKnown = false
    case nil: return []
    }
    if nextTime == nil { fetch(inFlight) }
    return messages
  }

  private mutating func begin(_ header: RecordingHeader) {
    replay = NodeReplay(header)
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

  /// Reads ahead to the next event, checking the replayed state against any recorded state summaries along the way.
  private mutating func fetch(_ inFlight: InFlightMessages) {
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
        next = Next(time: time, event: .takes(input), messageKey: input.sender(to: id).map(inFlight.key))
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

  /// Abandons the current recording after an error, because the rest of it can't be replayed.
  private mutating func lose(_ problem: String) {
    report.problems.append(problem)
    next = Next(time: current?.time ?? 0, event: .ends("its recording diverges from the protocol here: \(problem)"))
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

  /// Whether the next recording starts exactly where the previous one ended.
  private var isContinued: Bool {
    guard let header = files.first?.header, let former else { return false }
    return isSameNode(in: header) && header.inputCount == former.inputCount
  }

  /// Whether `header` has the node of the previous recording, and not a restarted one.
  private func isSameNode(in header: RecordingHeader) -> Bool {
    // A server of release 0.13 kept the recorder's start time when it began again with an empty log after a conflict.
    let hasStartedOver: Bool = header.node.storage.lastIndex() == 0 && former?.node.storage.lastIndex() ?? 0 > 0
    return header.recorderStart == lastHeader?.recorderStart && !hasStartedOver
  }

  private static func words(forGapBefore name: String, isSameProcess: Bool, _ missing: UInt64?) -> String {
    if !isSameProcess { return "the time before it restarted in \(name)" }
    return missing.map { "\($0) inputs before \(name)" } ?? "the inputs before \(name)"
  }

  private mutating func openNext() {
    guard let file = files.first else { return }
    let header = file.header
    let beginning: MergedStep.Beginning
    if isContinued {
      beginning = .continues
      report.comparedCount += 1
      if let difference = former?.difference(from: header) { report.problems.append("\(file.name): \(difference)") }
    } else if lastHeader != nil {
      if header.time < report.times.upperBound {
        report.problems.append("\(file.name) overlaps the previous recording: two nodes have this id")
      }
      let missing = isSameNode(in: header) ? former.map { header.inputCount &- $0.inputCount } : nil
      report.gaps.append(Self.words(forGapBefore: file.name, isSameProcess: isSameNode(in: header), missing))
      beginning = .afterGap(missingInputs: missing)
    } else {
      beginning = .first
      if header.inputCount > 0 { report.gaps.append("\(header.inputCount) inputs before \(file.name)") }
    }
    files.removeFirst()
    lastHeader = header
    current = file
    next = Next(time: header.time, event: .begins(header, beginning))
  }
}

/// Support for merging a live stream from a running node.
extension NodeTimeline {
  /// Adds a new stream from this node.
  mutating func add(_ recording: Recording, _ inFlight: InFlightMessages) {
    files.append(recording)
    report.fileCount += 1
    if nextTime == nil { fetch(inFlight) }
  }

  /// Updates the most recently added stream when it delivers more data or ends.
  mutating func changeStream(_ inFlight: InFlightMessages, _ change: (inout Recording) -> Void) {
    if files.isEmpty {
      guard current != nil else { return }
      change(&current!)
    } else {
      change(&files[files.endIndex - 1])
    }
    if nextTime == nil { fetch(inFlight) }
  }

  /// Whether the latest recording is a stream that is still open.
  var isOpen: Bool { (files.last ?? current)?.isOpen == true }

  /// The name of the latest recording's source.
  var name: String { (files.last ?? current)?.name ?? "" }

  /// The node's latest report on its choice between the fast and classic tracks, or nil if there is none or its stream is closed.
  var trackReport: TrackReport? { current?.isOpen == true ? current?.trackReport : nil }
}

extension NodeInput {
  /// Returns the message that this input delivers to node `id`, or nil if the input is not a message from another node.
  func sender(to id: NodeID) -> Message? {
    guard case .step(let message) = self, message.from != id, message.from != noNode, !message.from.isLocalThread else { return nil }
    return message
  }
}

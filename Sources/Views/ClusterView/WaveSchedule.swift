import Raft

/// Replays sends, arrivals and notes in order, to decide which wave each belongs to.
struct WaveSchedule {
  private struct Step {
    /// The order within an event.
    enum Kind: Int { case arrival, note, send }

    let event: Int
    let kind: Kind
    let position: Int
  }

  /// The waves with their notes, but no fans.
  private(set) var waves: [Wave] = [Wave()]
  /// For each message, the wave that it was sent with.
  private(set) var sentWith: [Int]
  /// For each message, the wave that shows it.
  private(set) var shownIn: [Int]
  /// What each message's receiver did about it, by the message's position.
  private(set) var effects: [[BoardNote]]

  /// The wave whose messages are arriving. New messages always join the last wave.
  private var arriving: Int?
  /// The nodes that have sent a message with the last wave.
  private var senders: [NodeID] = []
  private var lastArrival: (event: Int, node: NodeID, position: Int)?
  private var lastActiveTime: UInt64?

  /// The shortest idle time that ends a wave.
  private static let pauseMicrosecondsMin: UInt64 = 200_000

  private var last: Int { waves.count - 1 }

  /// - Parameter messages: In the order in which they were sent.
  init(_ messages: [MessageView], _ notes: [BoardNote]) {
    sentWith = Array(repeating: 0, count: messages.count)
    shownIn = sentWith
    effects = Array(repeating: [], count: messages.count)
    for step in Self.steps(messages, notes) {
      switch step.kind {
      case .arrival: receive(messages[step.position], at: step.position)
      case .note: add(notes[step.position])
      case .send: send(messages[step.position], at: step.position)
      }
    }
  }

  private static func steps(_ messages: [MessageView], _ notes: [BoardNote]) -> [Step] {
    var steps = notes.indices.map { Step(event: notes[$0].event, kind: .note, position: $0) }
    // The sends are in order, and the arrivals nearly so. Sorting is fastest if they are kept apart.
    steps += messages.indices.map { Step(event: messages[$0].sentIn, kind: .send, position: $0) }
    for position in messages.indices where messages[position].status == .received {
      guard let end = messages[position].endedIn else { continue }
      // A trace may report an arrival without its send.
      steps.append(Step(event: max(end, messages[position].sentIn + 1), kind: .arrival, position: position))
    }
    return steps.sorted {
      ($0.event, $0.kind.rawValue, $0.position) < ($1.event, $1.kind.rawValue, $1.position)
    }
  }

  private mutating func send(_ message: MessageView, at position: Int) {
    // Heartbeats go on while time passes.
    if message.sentIn != lastArrival?.event && !message.isRoutine { passTime(until: message.flight?.lowerBound) }
    sentWith[position] = last
    shownIn[position] = last
    if !senders.contains(message.from) { senders.append(message.from) }
  }

  private mutating func receive(_ message: MessageView, at position: Int) {
    if arriving == nil || sentWith[position] == last {
      arriving = last
      startWave()
    }
    shownIn[position] = last - 1
    lastArrival = (message.endedIn ?? 0, message.to, position)
    if !message.isRoutine, let due = message.flight?.upperBound { lastActiveTime = max(lastActiveTime ?? 0, due) }
  }

  private mutating func add(_ note: BoardNote) {
    if let cause = lastArrival, cause.event == note.event, cause.node == note.node, note.kind != .crash {
      effects[cause.position].append(note)
      return
    }
    passTime(until: note.time)
    let hasSent = senders.contains { $0 == note.node }
    switch note.kind {
    case .crash where hasSent:
      waves[last].notesAfter.append(note)
      return
    case .restart, .heal:
      // Messages that waited for this must arrive to its right.
      separateWave()
    case .timeout:
      let isRepeat = hasSent && waves[last].notesBefore.contains { $0.node == note.node }
      if isRepeat || !waves[last].notesAfter.isEmpty { separateWave() }
      arriving = nil
    default: break
    }
    waves[last].notesBefore.append(note)
  }

  private mutating func passTime(until time: UInt64?) {
    guard let time else { return }
    let idleSince = lastActiveTime ?? time
    lastActiveTime = max(idleSince, time)
    guard time >= idleSince + Self.pauseMicrosecondsMin else { return }
    separateWave()
    if !waves[last].isEmpty { startWave() }
  }

  private mutating func separateWave() {
    arriving = nil
    if !senders.isEmpty { startWave() }
  }

  private mutating func startWave() {
    waves.append(Wave())
    senders.removeAll(keepingCapacity: true)
  }
}

import RaftExplanation
import RaftSession

/// What is known of a cluster that runs, beside its events.
public struct LiveState: Hashable, Sendable {
  /// How long ago the newest event has happened, in milliseconds.
  public var lagMilliseconds: Int
  /// How much of what has reached the nodes could not be observed.
  public var missingInputCount: UInt64
  /// Whether the nodes take orders from this screen.
  public var takesOrders: Bool
  /// What this screen has ordered, and has not ended.
  var orders = StandingOrders()
  /// Whether a person has stopped the picture.
  var isHeld = false
  /// The newest events in words, clocks and heartbeats aside: hundreds of those pass while a person reads one line.
  private(set) var lines: [EventLine] = []
  /// The newest messages other than heartbeats.
  private(set) var history: MessageHistory = MessageHistory()
  /// The last event that ``lines`` has looked at.
  private var lastEvent = 0

  /// What is known now.
  public init(lagMilliseconds: Int, missingInputCount: UInt64, takesOrders: Bool = false) {
    (self.lagMilliseconds, self.missingInputCount, self.takesOrders) = (lagMilliseconds, missingInputCount, takesOrders)
  }

  /// How many events are looked at in one go, and how many lines are kept.
  private static let (eventCountMax, lineCountMax) = (1000, 100)

  /// Takes over what the state before had of the person's side.
  mutating func keep(_ before: LiveState?, isAtHead: Bool) {
    guard let before else { return }
    (isHeld, lines, lastEvent, orders) = (before.isHeld && isAtHead, before.lines, before.lastEvent, before.orders)
    history = before.history
  }

  /// Reads what is new at the end of a run.
  mutating func read(_ run: Run) {
    let first = max(lastEvent, run.eventCount - Self.eventCountMax) + 1
    guard first <= run.eventCount else { return }
    lines = (lines + run.newsLines(of: first...run.eventCount)).suffix(Self.lineCountMax)
    history.extend(from: first, in: run)
    history.trim(toMessageCount: 2 * Self.lineCountMax)
    lastEvent = run.eventCount
  }

  /// From here on a delay is worth a word.
  private static let lagShownMilliseconds = 300

  /// The state as the status line shows it.
  func text(isAtHead: Bool, isSimulated: Bool) -> String {
    if isSimulated { return "simulated" }
    if !isAtHead { return "past" }
    let words = orders.words
    if let first = words.first { return "live, \(first)" + (words.count > 1 ? " +\(words.count - 1)" : "") }
    if lagMilliseconds < Self.lagShownMilliseconds { return takesOrders ? "live, faults on" : "live" }
    return lagMilliseconds < 10_000 ? "live, \(Double(lagMilliseconds / 100) / 10) s late" : "live, \(lagMilliseconds / 1000) s late"
  }
}

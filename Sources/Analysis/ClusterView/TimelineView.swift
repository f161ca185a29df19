/// The data for a run's timeline: its length, the cursor, and its most important milestones.
public struct TimelineView: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    case violation, election, fault, heal, fastCommit, classicCommit, membership, snapshot, decision
    case replacement, directCommit, request, loss, setback, repair

    /// The milestone's priority. If several milestones fall in the same column of the timeline, the most important one is shown.
    @inlinable
    public var importance: Int {
      switch self {
      case .violation: 4
      case .election, .fault, .heal, .loss: 3
      case .fastCommit, .classicCommit, .membership: 2
      case .snapshot, .directCommit, .setback, .repair: 1
      case .decision, .replacement, .request: 0
      }
    }
  }

  public struct Marker: Hashable, Sendable {
    public var event: Int
    public var kind: Kind
    /// A short label, such as `S1 elected`. Only the most important markers have one.
    public var label: String?

    public init(event: Int, kind: Kind) {
      self.event = event
      self.kind = kind
    }
  }

  public var eventCount: Int
  public var cursor: Int
  /// The name of the current branch, if there is more than one.
  public var branch: String?
  /// The milestone markers, sorted by decreasing importance and then by distance from the cursor.
  public private(set) var marks: [Marker]

  private static let labelCount: Int = 24

  /// Creates a timeline from a run's milestones.
  ///
  /// - Parameter resolution: The number of positions on the timeline. Each position keeps only its most important milestone.
  @inlinable
  public init(eventCount: Int, cursor: Int, milestones: some Sequence<Marker>, resolution: Int, label: (Marker) -> String) {
    // Inlinable so that this loop is specialized for the caller's sequence: a long run has tens of thousands of milestones.
    var places: [(event: Int, kind: Kind)?] = Array(repeating: nil, count: max(resolution, 1))
    for mark in milestones {
      let place: Int = eventCount == 0 ? 0 : min(mark.event * (places.count - 1) / eventCount, places.count - 1)
      if mark.kind.importance >= places[place]?.kind.importance ?? 0 { places[place] = (mark.event, mark.kind) }
    }
    self.init(eventCount: eventCount, cursor: cursor, shown: places.compactMap { $0 }, label: label)
  }

  @usableFromInline
  init(eventCount: Int, cursor: Int, shown: [(event: Int, kind: Kind)], label: (Marker) -> String) {
    self.eventCount = eventCount
    self.cursor = cursor
    marks = shown.sorted { (-$0.kind.importance, abs($0.event - cursor)) < (-$1.kind.importance, abs($1.event - cursor)) }
      .map { Marker(event: $0.event, kind: $0.kind) }
    for position in marks.indices.prefix(Self.labelCount) { marks[position].label = label(marks[position]) }
  }

  /// The position of an event on a timeline with `count` positions.
  public func place(of event: Int, among count: Int) -> Int { eventCount == 0 ? 0 : min(event * (count - 1) / eventCount, count - 1) }
}

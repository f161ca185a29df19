/// A run as a line: its length, the cursor, and its most important milestones.
public struct TimelineView: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    case violation, election, fault, heal, fastCommit, classicCommit, membership, recovery, snapshot, decision

    /// Decides which milestone is shown where several compete for a place.
    public var importance: Int {
      switch self {
      case .violation: 4
      case .election, .fault, .heal: 3
      case .fastCommit, .classicCommit, .membership: 2
      case .recovery, .snapshot: 1
      case .decision: 0
      }
    }
  }

  public struct Mark: Hashable, Sendable {
    public var event: Int
    public var kind: Kind
    /// A word or two, such as `S1 elected`. Only the first marks have one.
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
  /// The most important marks first, and among equals the one nearest to the cursor.
  public private(set) var marks: [Mark]

  private static let labelCount: Int = 24

  /// - Parameter resolution: The number of places on the line. Each keeps only its most important milestone.
  public init(eventCount: Int, cursor: Int, milestones: some Sequence<Mark>, resolution: Int, label: (Mark) -> String) {
    self.eventCount = eventCount
    self.cursor = cursor
    marks = []
    var places: [(event: Int, kind: Kind)?] = Array(repeating: nil, count: max(resolution, 1))
    for mark in milestones {
      let place: Int = place(of: mark.event, among: places.count)
      if mark.kind.importance >= places[place]?.kind.importance ?? 0 { places[place] = (mark.event, mark.kind) }
    }
    marks = places.compactMap { $0.map { Mark(event: $0.event, kind: $0.kind) } }
    marks.sort { (-$0.kind.importance, abs($0.event - cursor)) < (-$1.kind.importance, abs($1.event - cursor)) }
    for position in marks.indices.prefix(Self.labelCount) { marks[position].label = label(marks[position]) }
  }

  /// The position of an event on a line with `count` places.
  @inlinable
  public func place(of event: Int, among count: Int) -> Int { eventCount == 0 ? 0 : min(event * (count - 1) / eventCount, count - 1) }
}

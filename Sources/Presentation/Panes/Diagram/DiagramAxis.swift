import RaftExplanation

/// Where events and moments stand on the axis of a diagram.
///
/// The axis moves on in strides, not with each event: what a person has seen stays where it is, and little has to be painted.
struct DiagramAxis: Sendable {
  /// The first event that is shown.
  let first: Int
  /// The column behind the last event: what lies beyond has not happened.
  let now: Int

  private let scale: DiagramScale
  private let moments: [TimeSpaceView.Moment]
  /// The column of each moment.
  private let columns: [Int]
  private let origin: UInt64
  /// The microseconds that a column stands for, where time is counted.
  private let microsecondsEach: UInt64

  /// The columns of a stretch of time in which nothing happened.
  private static let quietColumns = 2
  /// The columns behind a window of time, for the words at what arrives last.
  private static let labelColumns = 10

  /// - Parameter width: the columns of the diagram, of which the last third is kept for what is on its way.
  init(_ view: TimeSpaceView, _ scale: DiagramScale, width: Int) {
    self.scale = scale
    let room = max(width - (scale.window == nil ? width / 3 : Self.labelColumns), 1)
    microsecondsEach = scale.microsecondsEach(columns: room)
    let (first, origin) = Self.start(view.moments, scale, room: room)
    self.first = first
    self.origin = origin
    moments = view.moments.filter { $0.event >= first }
    var columns: [Int] = []
    var end = 0
    switch scale.unit {
    case .events: (columns, end) = Self.places(moments[...], scale)
    case .time:
      let each = microsecondsEach
      columns = moments.map { Int(($0.time - min(origin, $0.time)) / each) }
      end = (columns.last ?? 0) + 1
    }
    self.columns = columns
    now = end
  }

  /// The column of an event; one before the stretch lies outside at the left.
  func column(ofEvent event: Int) -> Int {
    guard let start = moments.first?.event, event >= start else { return -scale.columnsEach * max(first - event, 1) }
    return event - start < columns.count ? columns[event - start] : now
  }

  /// Where a message was sent.
  func start(of message: TimedMessage) -> Int {
    guard scale.unit == .time else { return column(ofEvent: message.item.sentByEvent) }
    return column(ofTime: message.item.sentAt)
  }

  /// Where a message arrived or was lost, or is going to arrive.
  func end(of message: TimedMessage) -> Int {
    switch message.fate {
    case .arrived(let event, _), .lost(let event, _, _): return column(ofEvent: event)
    case .onItsWay(let place, _):
      if scale.unit == .time { return max(column(ofTime: message.item.dueAt), now) }
      return now + (place ?? 0) * scale.columnsEach
    }
  }

  private func column(ofTime time: UInt64) -> Int {
    let each = Int(microsecondsEach)
    return (Int(time) - Int(origin)) / each
  }

  /// The quiet stretches, as columns.
  var quiet: [Range<Int>] {
    guard scale.unit == .events else { return [] }
    var stretches: [Range<Int>] = []
    for (moment, column) in zip(moments, columns) where moment.isQuiet && stretches.last?.lowerBound != column {
      stretches.append(column..<column + Self.quietColumns)
    }
    return stretches
  }

  /// What stands above the diagram: events by their numbers, or milliseconds, with the column of each.
  var labels: [(column: Int, text: String)] {
    switch scale.unit {
    case .events: zip(moments, columns).filter { !$0.0.isQuiet }.map { ($0.1, "\($0.0.event)") }
    case .time:
      stride(from: 0, through: now, by: 10).map { ($0, "\((origin + UInt64($0) * microsecondsEach) / 1000) ms") }
    }
  }
}

extension DiagramAxis {
  /// The columns of events one after the other, those of a quiet stretch in one place, and the column behind the last.
  private static func places(_ moments: ArraySlice<TimeSpaceView.Moment>, _ scale: DiagramScale) -> (columns: [Int], end: Int) {
    var columns: [Int] = []
    var next = 0
    var wasQuiet = false
    for moment in moments {
      if moment.isQuiet && wasQuiet {
        columns.append(next - quietColumns)
        continue
      }
      columns.append(next)
      next += moment.isQuiet ? quietColumns : scale.columnsEach
      wasQuiet = moment.isQuiet
    }
    return (columns, next)
  }

  /// From which event on, and from which time on, the last events have room.
  private static func start(_ moments: [TimeSpaceView.Moment], _ scale: DiagramScale, room: Int) -> (event: Int, time: UInt64) {
    guard let last = moments.last else { return (1, 0) }
    if scale.isComplete, let first = moments.first { return (first.event, first.time) }
    switch scale.unit {
    case .events:
      let stride = max(room / scale.columnsEach / 3, 1)
      for position in moments.indices where (moments[position].event - 1) % stride == 0 {
        if places(moments[position...], scale).end <= room { return (moments[position].event, 0) }
      }
      return (last.event, 0)
    case .time:
      if let start = scale.window?.lowerBound { return (moments.first { $0.time >= start }?.event ?? last.event, start) }
      let stride = UInt64(max(room / 3, 1)) * scale.microsecondsEach
      let span = UInt64(room) * scale.microsecondsEach
      let earliest = last.time > span ? (last.time - span + stride - 1) / stride * stride : 0
      return (moments.first { $0.time >= earliest }?.event ?? last.event, earliest)
    }
  }
}

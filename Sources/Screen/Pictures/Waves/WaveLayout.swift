import ClusterView
import Raft
import TerminalUI

/// Fits a story into the width of a board. Delays are equally wide, and a chain that is too long loses its middle.
struct WaveLayout {
  struct Slot {
    /// Nil where columns are left out.
    let shape: ColumnShape?
    var x: Int = 0
    var width: Int
  }

  /// From left to right.
  private(set) var slots: [Slot] = []

  private let shapes: [ColumnShape]
  private let pastCount: Int
  /// What puts each present column in its place from left to right.
  private let orders: [(Int, Int, Int)]
  private let keepsBeginning: Bool
  private let putsLiveFirst: Bool
  /// The last column needs no gap.
  private let room: Int

  static let elisionWidth: Int = 2
  /// The delays of a classic commit and its answer. A column is as wide as it would be among them.
  static let usualCount: Int = 4

  init(_ story: WaveStory, _ style: WaveStyle, from x: Int) {
    room = style.width + 1
    var past = story.past
    var present = story.present
    func measure(_ columns: [WaveColumn]) -> [ColumnShape] { columns.map { ColumnShape($0, notes: story.traffic.notes, style) } }
    if !style.hasTitles {
      past = past.map { $0.withoutNumber }
      present = present.map { $0.withoutNumber }
    }
    var shapes = measure(past + present)
    if Self.hasWideRivals(shapes, in: room) {
      past = past.flatMap { $0.withoutNumber.apart }
      present = present.flatMap { $0.withoutNumber.apart }
      shapes = measure(past + present)
    }
    keepsBeginning = story.keepsBeginning
    putsLiveFirst = story.look.putsLiveMessagesFirst
    self.shapes = shapes
    pastCount = past.count
    orders = present.map { ($0.isInFlight ? 1 : 0, $0.delay == nil ? 1 : 0, $0.start) }
    slots = slots(of: chosen)
    widen()
    var next = x
    for position in slots.indices {
      slots[position].x = next
      next += slots[position].width
    }
  }

  /// Whether the rivals of one delay would make every delay too wide.
  private static func hasWideRivals(_ shapes: [ColumnShape], in room: Int) -> Bool {
    let count = max(min(shapes.count { $0.column.delay != nil }, usualCount - 1), 1)
    return shapes.contains { $0.fans.count > 1 && $0.widthMin * count > room }
  }

  /// The positions of the columns that fit.
  private var chosen: [Int] {
    let past = Array(0..<pastCount)
    let present = Array(pastCount..<shapes.count)
    func ranked(_ positions: [Int], _ rank: WaveColumn.Rank) -> [Int] { positions.filter { shapes[$0].column.rank == rank } }
    var chosen: [Int] = []
    func add(_ position: Int, isOptional: Bool) -> Bool {
      if chosen.contains(position) { return true }
      let widths = slots(of: chosen + [position]).map { isOptional ? max($0.width, $0.shape?.widthLegible ?? 0) : $0.width }
      guard widths.reduce(0, +) <= room else { return false }
      chosen.append(position)
      return true
    }
    let isNumbered = shapes.contains { $0.column.delay != nil }
    // Numbers tell what an elision stands for. Without them, the last cause says more than the first.
    let ends = isNumbered ? past.suffix(1) + past.prefix(1) : past.suffix(1)
    let essentials = ranked(present, .essential) + ranked(past, .essential).reversed()
    let live = putsLiveFirst ? (present + past).filter { shapes[$0].column.isLive } : []
    let liveByRank = live.sorted { shapes[$0].column.rank < shapes[$1].column.rank }
    let wanted = ranked(present, .selected) + liveByRank + essentials + ends + ranked(present, .news)
    for position in wanted + past.suffix(2) { _ = add(position, isOptional: false) }
    for position in past.prefix(keepsBeginning ? 1 : 0) { _ = add(position, isOptional: true) }
    for position in past.reversed() {
      guard add(position, isOptional: shapes[position].column.delay == nil) else { break }
    }
    if !isNumbered { chosen = chosen.filter { live.contains($0) || !isStrayReply($0, among: chosen) } }
    for position in ranked(present, .aside) { _ = add(position, isOptional: true) }
    return chosen
  }

  /// A reply that led to something else says nothing without its request.
  private func isStrayReply(_ position: Int, among chosen: [Int]) -> Bool {
    let column = shapes[position].column
    guard position < pastCount - 1, column.rank != .essential else { return false }
    return column.fans.first?.isReply == true && column.fans[0].notes.isEmpty && !chosen.contains(position - 1)
  }

  /// The columns at their least widths, with the delay that is under way before anything else in flight.
  private func slots(of positions: [Int]) -> [Slot] {
    let past = positions.filter { $0 < pastCount }.sorted()
    let present = positions.filter { $0 >= pastCount }.sorted { orders[$0 - pastCount] < orders[$1 - pastCount] }
    let delayWidth = positions.reduce(0) { shapes[$1].column.delay == nil ? $0 : max($0, shapes[$1].widthMin) }
    var slots: [Slot] = []
    var previous: Int?
    for position in past + present {
      let shape = shapes[position]
      if let previous, isElided(between: previous, and: position) { slots.append(Slot(shape: nil, width: Self.elisionWidth)) }
      slots.append(Slot(shape: shape, width: shape.column.delay == nil ? shape.widthMin : delayWidth))
      previous = position
    }
    return slots
  }

  private func isElided(between earlier: Int, and later: Int) -> Bool {
    if let first = shapes[earlier].column.delay, let second = shapes[later].column.delay { return second > first + 1 }
    return earlier + 1 < min(later, pastCount)
  }

  /// Shares out the spare width: to cramped labels, to the delays alike, and then to the columns that have more to say.
  private mutating func widen() {
    let usual = room / Self.usualCount
    let delays = slots.indices.filter { slots[$0].shape?.column.delay != nil }
    let others = slots.indices.filter { slots[$0].shape != nil && !delays.contains($0) }
    var spare = room - slots.reduce(0) { $0 + $1.width }
    func widenOthers(to width: (ColumnShape) -> Int) {
      for position in others {
        let extra = (slots[position].shape.map(width) ?? 0) - slots[position].width
        guard extra <= spare else { continue }
        slots[position].width += extra
        spare -= extra
      }
    }
    widenOthers { $0.widthLegible }
    if let first = delays.first {
      let share = min(usual, (room - (slots.count - delays.count - others.count) * Self.elisionWidth) / (delays.count + others.count))
      let extra = min(max(share - slots[first].width, 0), spare / delays.count)
      for position in delays { slots[position].width += extra }
      spare -= extra * delays.count
    }
    widenOthers { $0.widthWanted }
    while spare > 0, let narrowest = others.min(by: { slots[$0].width < slots[$1].width }), slots[narrowest].width < usual {
      slots[narrowest].width += 1
      spare -= 1
    }
  }
}

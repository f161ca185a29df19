import ClusterView
import Raft
import TerminalUI

/// Places each message's token on its lane, as far along as ``TokenMotion`` says. A token that would touch another one waits.
struct TokenLayout {
  struct Item {
    var token: MessageToken
    let lane: TokenLane
    /// The like messages on other links that the token stands for, because they have no room.
    var joined: [MessageView] = []
    var form: TokenForm = .arrow
    var text = StyledText()
    var rect: Rect = .empty
    /// The places that the token can reach, in order.
    fileprivate var stops: [Rect] = []
    /// The position in `stops` that the token heads for now.
    fileprivate var goal: Int = 0
    /// The position in `stops` at which it would rest.
    fileprivate var restingGoal: Int = 0

    /// Whether the token is the bare dot of a heartbeat.
    var isDot: Bool { token.message.isRoutine && text.columns == 1 }

    /// The symbol that replaces the token once it is lost or can go no further. The sequence diagram uses the same ones.
    var symbol: String? {
      if token.message.status == .lost { return "×" }
      return token.message.status == .blocked && goal >= stops.count - 1 ? "ø" : nil
    }

    /// The cells that are written.
    var drawnRect: Rect { symbol == nil ? rect : rect.columns(rect.width / 2, count: 1) }

    fileprivate func joining(_ others: [Item]) -> Item {
      var result = self
      for other in others {
        result.joined += [other.token.message] + other.joined
        result.token.otherCount += 1 + other.token.otherCount
      }
      return result
    }
  }

  private(set) var items: [Item] = []
  /// The number of messages for which there is no room.
  private(set) var hiddenCount: Int = 0

  private let view: ClusterView
  private let look: ClusterLook
  private let geometry: ClusterGeometry
  private let motion: TokenMotion
  private let glyphs: GlyphSet
  private let labels: [Rect]

  /// For each long form, the smallest picture that uses it, and the number of cells that the picture needs for every token.
  private static let formLimits: [(form: TokenForm, room: Size, cellsPerToken: Int)] = [
    (.sentence, Size(width: 54, height: 17), 150),
    (.name, Size(width: 40, height: 11), 100),
    (.word, Size(width: 0, height: 0), 55),
  ]

  /// - Parameter labels: Areas other than the nodes that tokens must not touch.
  init(
    _ view: ClusterView, _ look: ClusterLook, _ geometry: ClusterGeometry, _ motion: TokenMotion, in room: Rect, avoiding labels: [Rect],
    glyphs: GlyphSet
  ) {
    self.view = view
    self.look = look
    self.geometry = geometry
    self.motion = motion
    self.glyphs = glyphs
    self.labels = labels
    let all = look.tokens(of: view, lastWave: view.lastWave).compactMap { token in
      TokenLane(token.message.link, geometry, in: room).map { Item(token: token, lane: $0) }
    }
    let new = rejoined(all).filter { !keep($0) }
    moveKeptTokens()
    add(new, longest: Self.longestForm(in: room.size, tokenCount: all.count))
  }

  var places: TokenPlaces {
    var places = TokenPlaces()
    places.slots = geometry.slots
    places.event = motion.event
    places.time = motion.time
    for item in items {
      let message = item.token.message
      var place = TokenPlaces.Place(rect: item.rect, form: item.form, hasRested: motion.hasRested(message))
      place.joined = item.joined.map { $0.number }
      places.tokens[message.number] = place
    }
    return places
  }

  private static func longestForm(in room: Size, tokenCount: Int) -> TokenForm {
    let cellCount = room.width * room.height
    return formLimits.first { room.holds($0.room) && tokenCount * $0.cellsPerToken <= cellCount }?.form ?? .tight
  }

  // MARK: Tokens of the last frame

  /// Keeps the groups that were one token in the last frame together.
  private func rejoined(_ all: [Item]) -> [Item] {
    var result = all
    for host in all {
      guard let place = motion.previous[host.token.message.number], !place.joined.isEmpty else { continue }
      func isMember(_ item: Item) -> Bool {
        let message = item.token.message
        return place.joined.contains(message.number) && message.number != look.selectedMessage
          && message.sharesGroup(with: host.token.message)
      }
      let group = host.joining(result.filter(isMember))
      result.removeAll(where: isMember)
      if let position = result.firstIndex(where: { $0.token == host.token }) { result[position] = group }
    }
    return result
  }

  /// Leaves a token where it was in the last frame, and returns whether it could.
  private mutating func keep(_ item: Item) -> Bool {
    guard let place = motion.previous[item.token.message.number], isFree(place.rect) else { return false }
    if geometry.obstacles.contains(where: { $0.touches(place.rect) }) { return false }
    var kept = written(item, as: place.form)
    kept.rect = place.rect
    items.append(kept)
    return true
  }

  private mutating func moveKeptTokens() {
    for position in items.indices.reversed() where !items[position].stops.contains(items[position].rect) {
      let item = items.remove(at: position)
      items.append(refitted(item))
    }
    // Moving one token can make room for another, so go round twice.
    for _ in 0..<2 {
      for position in items.indices { moveTowardGoal(position, isForward: true) }
    }
  }

  /// Finds a place further on for a token whose text or lane has changed. If there is none, the token waits in a form that fits.
  private func refitted(_ item: Item) -> Item {
    var result = item
    let reached = item.lane.distance(of: item.rect)
    for form in item.form.andShorter {
      result = written(item, as: form)
      if let stop = result.stops.first(where: { item.lane.distance(of: $0) >= reached && isFree($0) }) {
        result.rect = stop
        return result
      }
      if result.text.columns <= item.rect.width { break }
    }
    return result
  }

  /// Moves a token as near to its goal as it can get, if the goal lies in the given direction.
  private mutating func moveTowardGoal(_ position: Int, isForward: Bool) {
    let item = items[position]
    guard item.token.message.status != .lost, let current = item.stops.firstIndex(of: item.rect) else { return }
    let candidates = stride(from: item.goal, to: current, by: isForward ? -1 : 1)
    guard let stop = candidates.first(where: { isFree(item.stops[$0], ignoring: position) }) else { return }
    items[position].rect = item.stops[stop]
  }

  // MARK: New tokens

  /// New tokens get the form that suits their resting places, so that their text doesn't change when the picture stops.
  private mutating func add(_ new: [Item], longest: TokenForm) {
    let keptCount = items.count
    let waves = waves(of: new)
    for wave in waves { add(wave: wave, longest: longest) }
    let lacksWords = items[keptCount...].contains { $0.form == .arrow && $0.token.message.canArrive }
    let isCrowded = hiddenCount > 0 || lacksWords || items[keptCount...].contains { !$0.joined.isEmpty }
    if isCrowded && longest < .tight {
      items.removeSubrange(keptCount...)
      hiddenCount = 0
      for wave in waves { add(wave: wave, longest: .tight) }
    }
    for position in keptCount..<items.count where items[position].goal < items[position].restingGoal {
      moveTowardGoal(position, isForward: false)
    }
  }

  /// Groups the tokens by kind. Heartbeats and messages that cannot arrive come last, and within a group the longest lanes do.
  private func waves(of new: [Item]) -> [[Item]] {
    func priority(_ message: MessageView) -> Int {
      if message.number == look.selectedMessage && !message.canArrive { return 0 }
      return message.isRoutine || !message.canArrive ? 2 : 1
    }
    var waves: [[Item]] = []
    for item in new.sorted(by: { priority($0.token.message) < priority($1.token.message) }) {
      if let position = waves.firstIndex(where: { $0[0].token.message.looksLike(item.token.message) }) {
        waves[position].append(item)
      } else {
        waves.append([item])
      }
    }
    return waves.map { wave in wave.sorted { $0.lane.points.count < $1.lane.points.count } }
  }

  /// Gives a whole wave the longest form in which it fits. If there is none, each of its groups takes what room it finds.
  private mutating func add(wave: [Item], longest: TokenForm) {
    // A message that will not arrive stays short, so that it gets close to what stops it.
    if wave[0].token.message.canArrive {
      for form in longest.andShorter where form < .tight {
        if addNearGoals(wave, as: form) { return }
      }
    }
    var rest = wave
    while let first = rest.first?.token.message {
      add(group: rest.filter { $0.token.message.sharesGroup(with: first) })
      rest.removeAll { $0.token.message.sharesGroup(with: first) }
    }
  }

  /// Adds a broadcast, or the replies to one. It becomes one token if a message is crowded out, or if none has room for a word.
  private mutating func add(group: [Item]) {
    let oldCount = items.count
    let unplaced = group.filter { !squeezeIn($0, forms: [.tight, .arrow]) }
    let message = group[0].token.message
    guard message.canArrive else { return }
    let isCrowdedOut = unplaced.contains { !$0.lane.stops(width: 1).isEmpty }
    let hasWords = items[oldCount...].contains { $0.form != .arrow }
    if group.count > 1 && !message.isRoutine && (isCrowdedOut || !hasWords) {
      let singles = Array(items[oldCount...])
      items.removeSubrange(oldCount...)
      if addAsOne(group) { return }
      items += singles
    }
    if message.status != .received { hiddenCount += unplaced.reduce(0) { $0 + 1 + $1.token.otherCount } }
  }

  /// Puts a group on the lane of the message that is selected or pointed at, or else on the longest one that has room.
  private mutating func addAsOne(_ group: [Item]) -> Bool {
    let selected = group.filter { $0.token.message.number == look.selectedMessage }
    let pointed = group.filter { look.pointsAt($0.token.message) }
    let hosts = [selected, pointed].first { !$0.isEmpty } ?? group
    for host in hosts.reversed() {
      let others = group.filter { $0.token != host.token }
      if squeezeIn(host.joining(others), forms: [.tight]) { return true }
    }
    return false
  }

  /// Adds all the tokens within a third of a lane of their resting places, or none of them.
  private mutating func addNearGoals(_ wave: [Item], as form: TokenForm) -> Bool {
    let oldCount = items.count
    for unwritten in wave {
      let item = written(unwritten, as: form)
      let canMove = item.stops.count > 1
      guard canMove, let item = placed(item, within: max(item.stops.count / 3, 1)) else {
        items.removeSubrange(oldCount...)
        return false
      }
      items.append(item)
    }
    return true
  }

  /// Adds a token anywhere on its lane, in the first form that fits, and returns whether one did.
  private mutating func squeezeIn(_ unwritten: Item, forms: [TokenForm]) -> Bool {
    for form in forms {
      let item = written(unwritten, as: form)
      guard let item = placed(item, within: item.stops.count) else { continue }
      items.append(item)
      return true
    }
    return false
  }

  /// Returns the token at the free stop that is nearest to its resting place.
  private func placed(_ item: Item, within tolerance: Int) -> Item? {
    func freeStop(_ position: Int) -> Rect? {
      item.stops.indices.contains(position) && isFree(item.stops[position]) ? item.stops[position] : nil
    }
    for offset in 0...tolerance {
      guard let stop = freeStop(item.restingGoal - offset) ?? freeStop(item.restingGoal + offset) else { continue }
      var result = item
      result.rect = stop
      return result
    }
    return nil
  }

  // MARK: Stops

  private func isFree(_ rect: Rect, ignoring own: Int? = nil) -> Bool {
    if labels.contains(where: { $0.touches(rect) }) { return false }
    return items.indices.allSatisfy { $0 == own || !items[$0].rect.touches(rect) }
  }

  /// Returns the token with the text, the stops and the goals that it has in a form.
  private func written(_ item: Item, as form: TokenForm) -> Item {
    let message = item.token.message
    var result = item
    result.form = form
    result.text = form.text(of: item.token, on: item.lane, look, glyphs)
    let all = item.lane.stops(width: result.text.columns)
    let stops = reachable(all, by: message)
    func position(at share: Double) -> Int {
      let wanted = Int((share * Double(all.count - 1)).rounded())
      return max(min(wanted, stops.count - 1), 0)
    }
    let shares = motion.shares(of: message, clearance: item.lane.clearance(among: all))
    result.stops = stops
    result.goal = position(at: shares.now)
    result.restingGoal = position(at: shares.resting)
    return result
  }

  /// A message stops at the wall of a partition, in the middle of a link that is cut or holds it, or in front of a node that is down.
  private func reachable(_ stops: [Rect], by message: MessageView) -> [Rect] {
    if view.network.isPartitioned(between: message.from, and: message.to) {
      if let side = geometry.slots.side(of: message.from) { return stops.filter { $0.x >= side.x - 1 && $0.maxX <= side.maxX + 1 } }
      let beforeWall = stops.prefix { geometry.slots.isOnSameSide(Point(x: $0.x + $0.width / 2, y: $0.y), as: message.from) }
      return Array(stops.prefix(max(beforeWall.count, 1)))
    }
    let isStoppedByLink = message.status == .blocked && view.nodes.contains { $0.id == message.to && $0.isRunning }
    return message.status == .held || isStoppedByLink ? Array(stops.prefix(stops.count / 2 + 1)) : stops
  }
}

extension MessageView {
  fileprivate var canArrive: Bool { status != .blocked && status != .lost }

  fileprivate func looksLike(_ other: MessageView) -> Bool {
    content.kind == other.content.kind && isRoutine == other.isRoutine && canArrive == other.canArrive
  }

  /// Whether one token can stand for both.
  fileprivate func sharesGroup(with other: MessageView) -> Bool { hub == other.hub && status == other.status && content == other.content }
}

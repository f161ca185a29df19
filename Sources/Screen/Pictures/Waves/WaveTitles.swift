import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Writes above each wave which delay of a request it is.
struct WaveTitles {
  private struct Title {
    let x: Int
    let width: Int
    let number: Int
    let isInFlight: Bool
  }

  private var titles: [Title] = []
  /// The request's label, if the numbers could be taken for another request's.
  private var name: String?

  /// - Parameter subject: The news that the headline tells.
  init(_ drawing: WavesDrawing, waves: [Wave], subject: NewsItem?) {
    var positions: [Int] = []
    var drawn = [[Fan]](repeating: [], count: waves.count)
    for item in drawing.placed {
      guard let fan = item.column.fan else { continue }
      if item.column.wave != positions.last { positions.append(item.column.wave) }
      drawn[item.column.wave].append(fan)
    }
    func number(ofWaveAt position: Int, for request: RequestDelays) -> Int? {
      guard let number = request.number(of: waves[position]) else { return nil }
      // A number above nothing but other values would seem to be theirs.
      return drawn[position].contains { Self.serves($0, request) } ? number : nil
    }
    let requests = drawing.view.requestDelays.filter { request in
      positions.contains { number(ofWaveAt: $0, for: request) != nil }
    }
    let chosen = drawing.view.tallies.flatMap { $0.options }.filter { $0.isChosen }.map { $0.label }
    let request = Self.request(among: requests, chosen: chosen, about: subject)
    if requests.count > 1 { name = request.map { drawing.style.values[$0.label] } }
    for position in positions {
      guard let request, let number = number(ofWaveAt: position, for: request) else { continue }
      let wave = drawing.placed.filter { $0.column.wave == position && $0.column.fan != nil }
      let fans = wave.filter { $0.column.fan.map { Self.serves($0, request) } == true }
      let width = fans.reduce(0) { max($0, $1.x + $1.column.width) } - fans[0].x
      titles.append(Title(x: fans[0].x, width: width, number: number, isInFlight: fans.contains { $0.column.fan?.has(.inFlight) == true }))
    }
  }

  private static func serves(_ fan: Fan, _ request: RequestDelays) -> Bool {
    if request.waited(for: fan) { return true }
    let isElection = fan.first.content.purpose == .election
    let content = fan.first.content
    let appendsOtherValue = fan.kind == .append && content.entryCount == 1 && content.value != request.label && content.value != "no-op"
    if isElection || appendsOtherValue { return false }
    return fan.first.sentIn >= request.event && !isAboutOtherValues(fan, than: request)
  }

  static func isAboutOtherValues(_ fan: Fan, than request: RequestDelays) -> Bool {
    guard fan.first.content.purpose == .fastTrack else { return false }
    // A batch is written as `x,y` or `x…z`.
    let label = request.label
    return !fan.contains { message in
      let value = message.content.value
      return value == label || [",", "…"].contains { value.hasPrefix(label + $0) || value.hasSuffix($0 + label) }
    }
  }

  private static func request(among requests: [RequestDelays], chosen: [String], about subject: NewsItem?) -> RequestDelays? {
    if let told = requests.last(where: { subject?.requests.contains($0.position) == true }) { return told }
    let rivals = requests.filter { $0.isWaiting && subject?.indexes.contains($0.index) == true }
    if let open = rivals.first(where: { chosen.contains($0.label) }) ?? rivals.first { return open }
    return requests.last { $0.isWaiting } ?? requests.last
  }

  func draw(in row: Rect, on canvas: inout PictureCanvas) {
    for (position, title) in titles.enumerated() {
      let next = titles.dropFirst(position + 1).first
      let room = (next.map { $0.x - 1 } ?? row.maxX) - title.x
      var text = "delay \(title.number)"
      if next == nil, let name { text += " of " + name }
      if text.columns > room && next != nil && position > 0 { text = "\(title.number)" }
      guard text.columns <= room else { continue }
      let ruleStart = title.x + text.columns + 1
      let ruleEnd = title.x + title.width - 2
      if ruleEnd > ruleStart + 1 { canvas.rule("─", Style(.border), over: ruleStart..<ruleEnd, y: row.y) }
      canvas.write(StyledText(text, title.isInFlight && next == nil ? Style(.title, .bold) : Style(.dim)), at: Point(x: title.x, y: row.y))
    }
  }
}

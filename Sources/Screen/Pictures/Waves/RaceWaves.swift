import ClusterView
import Raft
import TerminalUI

/// The waves of one lane of a race: those of its latest request, and the elections on its way.
struct RaceWaves {
  private var waves: [(columns: [WaveColumn], number: Int?)] = []

  /// - Parameter isBusy: Whether to show only what an answered request waited for, because other requests overlap it.
  init(_ view: ClusterView, among nodes: [NodeID], isBusy: Bool, _ style: WaveStyle) {
    let request = view.requestDelays.last
    let hidesOthers = isBusy && request?.isWaiting == false && request?.arrivals.isEmpty == false
    let all = ClusterLook(selectedNode: nil).waves(of: view, among: nodes)
    let start = Self.start(of: request, in: all)
    var ownEvents = request.map { [$0.event] + $0.arrivals } ?? []
    for position in all.indices.dropFirst(start) {
      var wave = all[position]
      let number = request?.number(of: wave)
      if let request { wave.fans = Self.fans(of: request, in: wave, ownEvents: &ownEvents) }
      if hidesOthers { wave.notesBefore.removeAll { [.earlierRival, .commit, .answer].contains($0.kind) } }
      var columns: [WaveColumn] = []
      var freeWidth = style.width
      for candidate in WaveColumn.columns(of: wave, at: position) {
        let isAwaited = candidate.fan?.contains { request?.arrivals.contains($0.endedIn ?? 0) == true } == true
        let isAside = candidate.fan.map { $0.isBookkeeping || hidesOthers } ?? false
        guard isAwaited || !isAside else { continue }
        let column = candidate.measured(style)
        guard column.width <= freeWidth else { break }
        columns.append(column)
        freeWidth -= column.width
      }
      if !columns.isEmpty { waves.append((columns, number)) }
    }
  }

  /// - Parameter ownEvents: The events that the request has caused. The wave adds its arrivals.
  private static func fans(of request: RequestDelays, in wave: Wave, ownEvents: inout [Int]) -> [Fan] {
    var own: [Fan] = []
    for var fan in wave.fans where fan.first.sentIn < request.answerEvent ?? .max {
      let isCaused = fan.contains { ownEvents.contains($0.sentIn) } && !WaveTitles.isAboutOtherValues(fan, than: request)
      let isResent = fan.first.content.value == request.label
      guard isCaused || isResent || request.waited(for: fan) || fan.first.content.purpose == .election else { continue }
      ownEvents += fan.messages.compactMap { $0.endedIn }
      // A bare "commits" or "answers" would be taken for this request's.
      fan.removeNotes { $0.kind == .commit && $0.event != request.commitEvent }
      fan.removeNotes { $0.kind == .answer && $0.event != request.answerEvent }
      own.append(fan)
    }
    return own
  }

  /// Before any request, a lane begins with the latest fault or election after the opening one.
  private static func start(of request: RequestDelays?, in waves: [Wave]) -> Int {
    guard let request else { return waves.lastIndex { wave in wave.notes.contains { $0.event > 1 } } ?? waves.count }
    return waves.firstIndex { wave in wave.fans.contains { $0.first.sentIn >= request.event } } ?? waves.count
  }

  var count: Int { waves.count }

  /// The last wave in which a node commits.
  var commitPosition: Int? {
    waves.lastIndex { wave in
      wave.columns.flatMap { $0.fan?.notes ?? [] }.contains { $0.kind == .commit }
    }
  }

  func columns(at position: Int) -> [WaveColumn] { position < count ? waves[position].columns : [] }

  func width(at position: Int) -> Int { columns(at: position).reduce(0) { $0 + $1.width } }

  /// Which of the request's delays a wave is.
  func number(at position: Int) -> Int? { position < count ? waves[position].number : nil }
}

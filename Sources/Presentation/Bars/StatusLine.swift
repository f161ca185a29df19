import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// The first line: what runs, where in time it stands, and whether it is safe.
struct StatusLine {
  @Boxed var view: ClusterView
  let play: PlayState
  let autoplay: Autoplay
  /// What is to be said of a cluster that runs, or of a lesson that plays.
  let live: String?
  /// Whether the picture goes with it.
  let isFollowing: Bool
  let themeName: String
  /// The number that is being typed.
  let count: Int?
  let keys: KeyMap

  /// The key for help at the right end, with air around it.
  private var end: String { "  \(keys.name(of: .help)) " }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let (isNarrow, glyphs) = (canvas.isNarrow, canvas.glyphs)
    let gap = isNarrow ? "  " : "   "
    var left = StyledText(" fastraft", .statusBarStrong, .bold)
    for part in statusParts(isNarrow: isNarrow) {
      left.append(gap, .statusBar)
      left.append(part)
    }
    let safety = safety(width: rect.width, isNarrow: isNarrow)
    var right = safety
    right.append(end, .statusBar)
    // The theme and the seed stand where nothing that changes has to be cut for them.
    let theme = StyledText("   \(themeName)", .statusBar)
    let room = isNarrow ? 0 : rect.width - glyphs.show(left).columns - 2
    let showsTheme = right.columns + theme.columns <= room
    if showsTheme { right = safety + theme + StyledText(end, .statusBar) }
    let seed = StyledText("seed \(view.seed)   ", .statusBar)
    if seed.columns + right.columns <= room { right = seed + right }
    hit(showsTheme: showsTheme, in: rect, on: &canvas)
    Bar(.statusBar, left: glyphs.show(left), right: glyphs.show(right)).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  /// The play mode, the theme and the question mark can be clicked.
  private func hit(showsTheme: Bool, in rect: Rect, on canvas: inout Canvas) {
    let gap = canvas.isNarrow ? 2 : 3
    var column = 1 + " fastraft".columns
    for (position, part) in statusParts(isNarrow: canvas.isNarrow).enumerated() {
      column += gap
      // The play mode.
      if position == (isCrowded(canvas.isNarrow) ? 3 : 4) {
        canvas.hit(rect.columns(column, count: part.columns), .action(.playPause))
      }
      column += part.columns
    }
    let end = rect.width - end.columns
    canvas.hit(rect.columns(end, count: self.end.columns - 1), .action(.help))
    if showsTheme {
      let name = themeName.columns
      canvas.hit(rect.columns(end - 1 - name, count: name), .action(.theme))
    }
  }

  /// Whether the track and the number of all events give way: that keys act on real nodes must never be cut off.
  private func isCrowded(_ isNarrow: Bool) -> Bool { isFollowing && (isNarrow || view.eventCount >= 10_000) }

  private func statusParts(isNarrow: Bool) -> [StyledText] {
    var parts = [
      StyledText(trackText(isNarrow: isNarrow), .statusBar),
      StyledText("term \(view.term)", .statusBar),
      StyledText(leaderText, .statusBar, view.leader == nil ? .bold : []),
      StyledText("event \(view.event)/\(view.eventCount)", .statusBar),
    ]
    if isCrowded(isNarrow) { parts = [parts[1], parts[2], StyledText("event \(view.event)", .statusBar)] }
    let isPlaying = play.isPlaying || autoplay.isRunning || isFollowing
    let mode = play.isPlaying ? "playing \(play.text)" : autoplay.isOn ? (autoplay.isPaused ? "paused" : "autoplay") : live ?? "manual"
    parts.append(StyledText(mode, .statusBar, isPlaying ? .bold : []))
    if let count { parts.append(StyledText("\(count)", .statusBarStrong, .bold)) }
    return parts
  }

  /// The leader, with its term where others are in a later one.
  private var leaderText: String {
    guard let leader = view.leader else { return "no leader" }
    let term = view.rows.first { $0.id == leader }?.term ?? view.term
    return term < view.term ? "\(nodeName(leader)) leads term \(term)" : "leader \(nodeName(leader))"
  }

  private func trackText(isNarrow: Bool) -> String {
    let prefix = isNarrow ? "fast" : "fast track"
    if view.fastPath && !view.fastProposalsOn { return (isNarrow ? "classic" : "classic proposals") + " (\(keys.name(of: .fastSwitch)))" }
    return switch view.fastTrack {
    case .off: isNarrow ? "classic" : "classic Raft"
    case .open: "\(prefix) open"
    case .closed: "\(prefix) closed"
    case .noLeader: "\(prefix) closed"
    }
  }

  private func safety(width: Int, isNarrow: Bool) -> StyledText {
    if let violation = view.violations.first {
      return StyledText("VIOLATED: \(violation.checker)", .error, .bold)
    }
    // Checks are called by their name wherever the rest of the line leaves room.
    let used = statusParts(isNarrow: isNarrow).reduce(0) { $0 + $1.columns + 2 } + " fastraft".columns + end.columns + 3
    let forms = ["\(view.invariantCount) invariants hold", "\(view.invariantCount) checks ok", "\(view.invariantCount) hold"]
    let text = isNarrow ? forms.first { used + $0.columns <= width } : forms.first
    return StyledText(text ?? forms[2], .statusBar)
  }
}

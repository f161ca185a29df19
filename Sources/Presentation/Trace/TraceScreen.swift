import ClusterView
import Raft
import RaftSession
import RaftSimulation
import RaftTraces
import TerminalUI

/// The main screen for traces from other programs. It has the panes, overlays and keys of ``ClusterScreen``, but no simulation.
public struct TraceScreen: ScreenModel {
  /// A placeholder for the `Run` that the render context requires. Components ignore it when the context has a trace.
  private static let emptyRun: Run = Run(settings: ClusterSettings(nodeCount: 1, seed: 1, fastPath: false))

  let title: String
  private(set) var runs: [TraceRun]
  private(set) var runNumber: Int = 0
  public private(set) var step: Int = 0
  /// Whether the screen moves to new events as they arrive.
  var isFollowing: Bool = true
  /// Whether the traced program is still writing output.
  private(set) var isLive: Bool = false
  public var isPresenting: Bool = false
  var preferences: Preferences
  var panes: Panes = Panes()
  var stack: [any Component] = []
  var focus: Focus = Focus()
  var input: InputState = InputState()
  var play: PlayState = PlayState()
  var marks: [Character: (run: Int, step: Int)] = [:]
  var notice: Notice?
  var effects: [ScreenEffect] = []
  /// Whether the pending export is of the client history instead of the screen.
  var exportsClients: Bool = false
  /// A warning that the pending export is truncated. It is shown once the file has been written.
  var exportWarning: String?

  /// Creates a screen positioned at the first violation in the trace, or at the end of the trace if there is none.
  ///
  /// - Precondition: There is at least one run.
  public init(
    runs: [TraceRun], title: String, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) {
    (self.runs, self.title) = (runs, title)
    preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    follow()
  }

  public var run: TraceRun { runs[runNumber] }
  var keyMap: KeyMap { preferences.keyMap }

  /// Replaces the runs after more input has been read. An empty list changes nothing.
  public mutating func update(_ runs: [TraceRun], isLive: Bool) {
    self.isLive = isLive
    guard !runs.isEmpty else { return }
    self.runs = runs
    runNumber = min(runNumber, runs.count - 1)
    if isFollowing { follow() } else { show(step) }
  }

  private mutating func follow() {
    let failed: Int? = runs.firstIndex { $0.firstViolation != nil }
    runNumber = failed ?? runs.count - 1
    show(run.firstViolation?.step ?? run.stepCount)
    if run.nodeCount == 0 || run.firstViolation?.rule == .linearizable {
      return showNotice("Press \(keyMap.name(of: .clientHistory)) to see the clients' operations.")
    }
    guard failed != nil else { return }
    showNotice("This is the first step that violates a rule. Press \(keyMap.name(of: .why)) for details.")
  }

  /// Moves to an event at the user's request. If that is the last event and the trace has no violations, the screen resumes following new
  /// events as they arrive.
  public mutating func seek(to target: Int, run number: Int? = nil) {
    runNumber = min(max(number ?? runNumber, 0), runs.count - 1)
    notice = nil
    show(target)
    isFollowing = runNumber == runs.count - 1 && step == run.stepCount && runs.allSatisfy { $0.firstViolation == nil }
  }

  private mutating func show(_ target: Int) {
    step = min(max(target, 0), run.stepCount)
    panes.events.showNewest()
    panes.messages.select(run.currentMessage(at: step))
    if step > 0, let node = run.line(of: step).node { focus.node = node }
    panes.logs.show(run.findings.first { $0.step == step }?.index.map { LogIndex($0) })
  }

  mutating func showNotice(_ text: String) { notice = Notice(text: text, kind: .information) }

  /// Builds the render context for the current event.
  ///
  /// - Parameter width: The width of the logs pane.
  func context(width: Int = 0) -> RenderContext {
    let indexes: ClosedRange<LogIndex> = panes.logs.window(width: width, lastIndex: run.lastIndex(at: step))
    var context: RenderContext = RenderContext(run: Self.emptyRun, selectedNode: focus.node, keys: keyMap)
    context.trace = RenderContext.Trace(run: run, step: step, view: run.view(at: step, indexes: indexes))
    context.selectedMessage = panes.messages.selectedMessage
    if let message = run.currentMessage(at: step) { context.highlights = [.message(message)] }
    context.title = title
    return context
  }

  public var wakeAfterMilliseconds: Int? { play.isPlaying ? play.wakeAfterMilliseconds : nil }

  public mutating func elapse(milliseconds: Int) -> Bool {
    let due: Int = play.elapse(milliseconds: milliseconds)
    for _ in 0..<due where play.isPlaying {
      seek(to: step + 1)
      play.isPlaying = step < run.stepCount && run.line(of: step).tone != .violation
    }
    return due > 0
  }

  /// Plays the run from its start.
  public mutating func autoplay() {
    seek(to: 0)
    play.isPlaying = true
  }

  public mutating func takeEffects() -> [ScreenEffect] {
    defer { effects = [] }
    return effects
  }

  public mutating func adopted(theme: String) { preferences.themeName = theme }

  public mutating func report(_ information: String) {
    notice = exportWarning.map { Notice(text: "saved, but \($0)", kind: .problem) } ?? Notice(text: information, kind: .information)
    exportWarning = nil
  }

  public mutating func report(problem: String) { notice = Notice(text: problem, kind: .problem) }

  public mutating func askToReplace(file path: String, with text: String) { stack.append(ConfirmationOverlay(replacing: path, with: text)) }

  public mutating func load(scenario text: String, from file: String) throws {
    report(problem: "You cannot open a scenario while viewing a trace.")
  }
}

import RaftSession
import RaftTraces
import RaftTranscripts

extension ClusterScreen {
  /// Creates a screen at the likely cause of a trace's failure or first violation, or else where its test failed, or else at its end.
  ///
  /// - Precondition: There is at least one run.
  public init(
    trace runs: [TraceRun], title: String, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) {
    let trace = TraceSource(runs, file: title, isLive: false)
    self.init(trace, Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn), title: title)
    notice = trace.openingNotice(keyMap).map { Notice(text: $0, kind: .information) }
  }

  /// Runs an etcd/raft transcript, and creates a screen at its first directive.
  ///
  /// - Throws: ``TranscriptError`` with the file, the line and what was expected.
  public init(
    transcript file: TranscriptFile, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) throws(TranscriptError) {
    let preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    self.init(try TranscriptSource(file), preferences, title: file.name)
  }

  /// The events that the screen shows. Don't keep the result while the run changes, because that would force a copy of the run.
  var source: any EventSource { content.source(names: names, liveHistory: live?.history) }

  /// Whether the screen shows a trace or a transcript, whose cluster the user cannot act on.
  public var isReadOnly: Bool { content.readOnly != nil }

  /// The simulation's run, or nil if the screen is read-only.
  public var simulatedRun: Run? { content.simulation?.run.using(names) }

  /// Gives a handler the simulation, and performs what it asks for. In a read-only source, says why nothing happens.
  mutating func inSimulation(_ act: (inout Simulation) -> [ScreenAction]) {
    guard let actions = content.simulation?.recording(act) else { return problem(source.traits.cannotAct) }
    perform(actions)
  }

  /// The number of the current event.
  public var cursor: Int { bookmark.event }
  public var eventCount: Int { source.eventCount }
  var bookmark: Bookmark { source.bookmark }

  /// Moves to an event of the current branch or run.
  public mutating func seek(to event: Int) { go(to: Bookmark(branch: bookmark.branch, event: event)) }

  mutating func go(to bookmark: Bookmark) {
    if let source = content.readOnly { show(source.moved(to: bookmark)) } else { content.simulation?.run.go(to: bookmark) }
    revalidateSelection()
  }

  /// Replaces a read-only source, and selects what its current event is about.
  mutating func show(_ source: any EventSource) {
    if source.bookmark != bookmark { notice = nil }
    content = ScreenContent(source, keys: keyMap)
    guard let subject = source.subject else { return }
    panes.messages.select(subject.message)
    panes.logs.show(subject.index)
    if let node = subject.node { focus.node = node }
  }

  /// Shows why an action is not available, if the source is read-only and lacks it.
  ///
  /// - Returns: Whether the action was refused.
  mutating func refuse(_ action: Action) -> Bool {
    guard isReadOnly, let text = keyMap.bindings.first(where: { $0.action == action }).flatMap(source.traits.refusal) else { return false }
    problem(text)
    return true
  }
}

// Traces have several runs, and can grow while they are shown.
extension ClusterScreen {
  var trace: TraceSource? { content.readOnly.flatMap { $0 as? TraceSource } }

  /// The run of the trace that is shown. Nil for other sources.
  public var traceRun: TraceRun? { trace?.trace }

  /// Replaces a trace's runs after more input has been read. An empty list keeps the runs.
  public mutating func update(_ runs: [TraceRun], isLive: Bool) {
    guard let old = trace else { return }
    let new = TraceSource(runs.isEmpty ? old.runs : runs, file: old.file, isLive: isLive, at: old.isFollowing ? nil : old.bookmark)
    clearCaches()
    show(new)
    showNewest()
    if old.isFollowing, let text = new.openingNotice(keyMap) { notice = Notice(text: text, kind: .information) }
  }
}

import Traces
import Transcripts

// Opening another program's trace, or a transcript.
extension ClusterScreen {
  /// Opens a trace of at least one run: at the likely cause of its failure, or else where its test failed, or else at its end.
  package init(
    trace runs: [TraceRun], title: String, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) {
    let trace = TraceSource(runs, file: title, isLive: false)
    self.init(trace, Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn), title: title)
    if let text = trace.openingNotice(keyMap) { dispatch(.inform(text)) }
  }

  /// Runs an etcd/raft transcript, and shows its first directive.
  package init(
    transcript file: TranscriptFile, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) throws(TranscriptError) {
    let preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    self.init(try TranscriptSource(file), preferences, title: file.name)
  }

  /// Replaces a trace's runs after more input has been read. An empty list keeps the runs.
  package mutating func update(_ runs: [TraceRun], isLive: Bool) {
    clearCaches()
    perform(session.update(runs, isLive: isLive))
  }
}

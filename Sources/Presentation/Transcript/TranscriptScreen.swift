import RaftTranscripts
import TerminalUI

/// The screen for `fastraft transcript --open`, which steps through an etcd/raft test transcript and shows the cluster after each
/// directive.
public struct TranscriptScreen: ScreenModel, Sendable {
  private var viewer: TranscriptViewer
  /// The help's scroll position, or nil if the help is closed.
  var helpLine: Int?
  let keyMap: KeyMap
  /// The clickable areas of the key hints in the most recently drawn frame.
  var hits: [HitArea] = []
  private var count: Int?
  private var effects: [ScreenEffect] = []

  /// Runs the file and saves the cluster's state after each directive.
  ///
  /// - Throws: ``TranscriptError`` with the file, the line and what was expected.
  public init(_ file: TranscriptFile, keyMap: KeyMap = .standard) throws(TranscriptError) {
    self.keyMap = keyMap
    var environment = InteractionEnvironment()
    var steps: [TranscriptStep] = []
    for directive in file.directives {
      let actual = TranscriptRunner.recorded(try environment.run(directive))
      steps.append(TranscriptStep(directive: directive, actual: actual, environment: environment))
    }
    viewer = TranscriptViewer(name: file.name, steps: steps)
  }

  public var wakeAfterMilliseconds: Int? { nil }

  public mutating func elapse(milliseconds: Int) -> Bool { false }

  /// Removes and returns the pending effects.
  public mutating func takeEffects() -> [ScreenEffect] {
    defer { effects = [] }
    return effects
  }

  /// Does nothing, because this screen doesn't track the theme.
  public mutating func adopted(theme: String) {}
  /// Reports that an effect succeeded.
  public mutating func report(_ information: String) { viewer.notice = information }
  /// Reports that an effect failed.
  public mutating func report(problem: String) { viewer.notice = problem }
  /// Does nothing, because this screen never opens a scenario.
  public mutating func load(scenario text: String, from file: String) throws {}

  /// Handles a key press or mouse event.
  public mutating func handle(_ key: KeyEvent) {
    switch key {
    case .mouse(let event): return handle(event)
    case .resize, .paste: return
    case .control("c"): effects.append(.quit)
    default: press(keyMap.meant(key))
    }
  }

  private mutating func press(_ key: KeyEvent) {
    if helpLine != nil {
      helpLine = nil
      return
    }
    let press = KeyPress(key: key, action: keyMap.action(for: key, among: TranscriptViewer.keyHints), count: count)
    count = press.longerCount
    if count != nil || viewer.handle(press) { return }
    switch press.action {
    case .help: helpLine = 0
    // Esc only closes dialogs. It never quits.
    case .leave where key == .escape: break
    case .leave, .quit: effects.append(.quit)
    default: break
    }
  }

  private mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown: viewer.scroll(by: 1)
    case .wheelUp: viewer.scroll(by: -1)
    case .press(.left):
      if helpLine != nil {
        helpLine = nil
      } else if case .key(let key)? = hits.last(where: { $0.rect.contains(event.position) })?.target {
        handle(key)
      }
    default: break
    }
  }

  /// Draws the viewer, the footer and the help if it is open.
  public mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    var canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    viewer.draw(in: canvas.bounds, on: &canvas)
    if size.height > 8 && size.width > 30 {
      canvas.drawKeyBar(TranscriptViewer.keyHints, in: canvas.bounds.row(size.height - 1))
      if var line = helpLine {
        let lines = HelpOverlay.lines(TranscriptViewer.keyHints, keyMap, glyphs)
        canvas.text("Help", lines, from: &line, width: 64, [KeyHintSpec(fixed: "any key", label: "close")])
      }
    }
    hits = canvas.hits
    return canvas.buffer
  }
}

import RaftTranscripts
import TerminalUI

/// The state of `fastraft transcript --open`: an interaction file, directive after directive, with the cluster after each.
public struct TranscriptScreen: ScreenModel, Sendable {
  private var viewer: TranscriptViewer
  /// The lines of help that are scrolled away; nil while it is closed.
  var helpLine: Int?
  let keyMap: KeyMap
  /// What a click on the hints of the last frame means.
  var hits: [Hit] = []
  private var count: Int?
  private var effects: [ScreenEffect] = []

  /// Runs the file and keeps the cluster after each directive.
  ///
  /// - Throws: ``TranscriptError`` with file, line and what was expected.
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

  /// Nothing moves by itself.
  public var wakeAfterMilliseconds: Int? { nil }

  /// Nothing moves by itself.
  public mutating func elapse(milliseconds: Int) -> Bool { false }

  /// Takes out what is to be done outside.
  public mutating func takeEffects() -> [ScreenEffect] {
    defer { effects = [] }
    return effects
  }

  /// A theme shows by itself.
  public mutating func adopted(theme: String) {}
  /// Says what was done outside.
  public mutating func report(_ information: String) { viewer.notice = information }
  /// Says why something could not be done outside.
  public mutating func report(problem: String) { viewer.notice = problem }
  /// A transcript asks for no scenario.
  public mutating func load(scenario text: String, from file: String) throws {}

  /// Takes a key.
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
    let press = Press(key: key, action: keyMap.action(for: key, among: TranscriptViewer.offers), count: count)
    count = press.longerCount
    if count != nil || viewer.handle(press) { return }
    switch press.action {
    case .help: helpLine = 0
    // Esc leaves what is open, and nothing is.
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

  /// Draws the viewer, its keys, and the help where it is open.
  public mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    var canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    viewer.draw(in: canvas.bounds, on: &canvas)
    if size.height > 8 && size.width > 30 {
      canvas.drawKeyBar(TranscriptViewer.offers, in: canvas.bounds.row(size.height - 1))
      if var line = helpLine {
        let lines = HelpOverlay.lines(TranscriptViewer.offers, keyMap, glyphs)
        canvas.text("Help", lines, from: &line, width: 64, [KeyOffer(fixed: "any key", label: "close")])
      }
    }
    hits = canvas.hits
    return canvas.buffer
  }
}

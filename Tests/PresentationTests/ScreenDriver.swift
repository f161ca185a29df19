import Presentation
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// An application without a terminal: keys in, text pictures out.
final class ScreenDriver {
  var application: ClusterScreen

  /// A new cluster as the program opens it, with a leader.
  init(nodes: Int = 5, seed: UInt64 = 1, isFast: Bool = true, keys: [(action: String, keys: [String])] = []) throws {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: seed, fastPath: isFast))
    _ = try run.perform(line: "campaign 1")
    _ = try run.perform(line: "settle")
    var map = KeyMap.standard
    for change in keys { try map.rebind(change.action, to: change.keys) }
    application = ClusterScreen(run: run, themeNames: ["dark", "light", "mono"], keyMap: try map.checked())
  }

  /// Wraps an existing screen.
  init(_ application: ClusterScreen) { self.application = application }

  /// Presses one key per character.
  func type(_ keys: String) {
    for character in keys { application.handle(.character(character)) }
  }

  /// Presses one key.
  func press(_ keys: KeyEvent...) {
    for key in keys { application.handle(key) }
  }

  /// Performs a line in the palette.
  func command(_ line: String) {
    type(":")
    type(line)
    press(.enter)
  }

  /// Takes the pending effects.
  func effects() -> [ScreenEffect] { application.takeEffects() }

  /// The screen as text.
  func picture(_ width: Int, _ height: Int, glyphs: GlyphSet = .unicode) -> String {
    application.frame(size: Size(width: width, height: height), glyphs: glyphs).picture() + "\n"
  }

  /// The footer at 120×36.
  var keyBar: String { picture(120, 36).split(separator: "\n").last.map(String.init) ?? "" }

  /// Whether the screen at 120×36 shows a text.
  func shows(_ text: String) -> Bool { picture(120, 36).contains(text) }

  /// A node's block at an index, without spaces: `(x)`, `[xt1]` or `xt1✓`.
  func block(_ node: NodeID, _ index: LogIndex) -> String? {
    ScreenReader(application.frame(size: Size(width: 120, height: 36), glyphs: .unicode)).logs[node]?.blocks[index]?.text
  }
}

import NcursesTerminal
import Presentation
import Runs
import Simulation
import TerminalUI

/// Drives a screen model without a terminal, simulating both success and failure for the side effects that it requests.
struct HeadlessScreen {
  var model: ClusterScreen
  private var size = Size(width: 120, height: 36)
  private var decoder = InputDecoder()
  private var answers = 0
  private(set) var eventCount = 0

  init(_ model: ClusterScreen) { self.model = model }

  mutating func perform(_ action: MonkeyAction) {
    switch action {
    case .press(let keys): for key in keys { handle(key) }
    case .send(let pieces):
      for piece in pieces {
        decoder.feed(piece)
        takeKeys()
        if decoder.timeoutMilliseconds != nil { decoder.handleTimeout() }
        takeKeys()
      }
      // Recover from any unterminated sequence as a user would, by pressing Escape and waiting.
      for _ in 0..<3 {
        decoder.feed([0x1B])
        decoder.handleTimeout()
      }
      takeKeys()
    case .command(let line):
      handle(.character(":"))
      for character in line { handle(.character(character)) }
      handle(.enter)
    case .paste(let text): handle(.paste(text))
    case .resize(let size):
      self.size = size
      handle(.resize(size))
      draw()
    case .wait(let milliseconds):
      // Like the real event loop, never sleep past the model's next wake-up.
      let step = min(model.wakeAfterMilliseconds ?? milliseconds, milliseconds)
      _ = model.elapse(milliseconds: step)
    case .draw: draw()
    }
  }

  private mutating func takeKeys() {
    while let key = decoder.next() { handle(key) }
  }

  mutating func draw() {
    let picture = model.frame(size: size, glyphs: answers % 2 == 0 ? .unicode : .ascii)
    precondition(picture.size == size)
  }

  mutating func handle(_ key: KeyEvent) {
    eventCount += 1
    model.handle(key)
    for effect in model.takeEffects() { answer(effect) }
    _ = model.takeAutosaveUpdate()
  }

  private mutating func answer(_ effect: ScreenEffect) {
    answers += 1
    switch effect {
    case .quit, .mouse, .saveProgress, .copy, .fault: break
    case .theme(let name): if answers % 5 == 0 { model.report(problem: "no theme \(name)") } else { model.adopted(theme: name) }
    case .save(let path, let text):
      switch answers % 3 {
      case 0: model.askToReplace(file: path, with: text)
      case 1: model.report("saved \(path)")
      default: model.report(problem: "\(path): cannot be written")
      }
    case .replace(let path, _): model.report("saved \(path)")
    case .picture(let path, let format, let part):
      _ = model.picture(format, of: part, size: size, glyphs: .unicode, theme: Theme(name: "plain"))
      model.report("saved \(path)")
    case .film(let request): model.export(request, size: size, glyphs: .unicode, theme: Theme(name: "plain"))
    case .open(let path):
      do { try model.load(scenario: answers % 2 == 0 ? "cluster nodes=3\ncampaign 1\nsettle\n" : "nonsense \u{1B}", from: path) } catch {
        model.report(problem: "\(error)")
      }
    }
  }
}

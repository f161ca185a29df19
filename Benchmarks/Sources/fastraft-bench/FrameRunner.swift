import Foundation
import NcursesTerminal
import Presentation
import Runs
import Simulation
import TerminalUI
import UserFiles

/// Runs scripted key presses in a pseudo-terminal and measures the cost of each one.
enum FrameRunner {
  /// A key that is held down repeats so often between two copies of the place.
  private static let keysPerCopy: Int = 15

  /// Returns one result per run and script. Every script starts at the end of the run. The runs take turns, so that a slow period of the
  /// machine affects them alike. A key does the same work in both passes, so its shorter time is the less disturbed one.
  static func play(_ scripts: [FrameScript], on runs: [Run], size: Size) throws -> [[FrameResult]] {
    let results: [[FrameResult]] = try withTerminal(size) { terminal, device in
      func pass() -> [[FrameResult]] { scripts.map { script in runs.map { play(script, on: $0, terminal, device) } } }
      return zip(pass(), pass()).map { first, second in zip(first, second).map { $0.withBestTimes(beside: $1) } }
    }
    return runs.indices.map { run in results.map { $0[run] } }
  }

  private static func play(_ script: FrameScript, on run: Run, _ terminal: Terminal, _ device: PseudoTerminal) -> FrameResult {
    var application = ClusterScreen(run: run)
    terminal.paint(application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs))
    // The scripts share one copy-on-write `Run`, so adding the first event copies the whole run. The real program doesn't pay this cost, so
    // trigger the copy before measuring.
    application.handle(.character("."))
    _ = application.takePlaceUpdates()
    terminal.paint(application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs))
    _ = device.takeByteCount()
    var result = FrameResult(name: script.name)
    for (count, key) in script.keys.enumerated() {
      let start = (clock: ContinuousClock.now, processor: Meter.threadNanoseconds)
      application.handle(key)
      if application.hasPlaceUpdates && count.isMultiple(of: keysPerCopy) { _ = application.takePlaceUpdates() }
      let handled = Meter.threadNanoseconds
      terminal.paint(application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs))
      let end = Meter.threadNanoseconds
      let processor = Double(end - start.processor) / 1e6
      let clock = (ContinuousClock.now - start.clock) / .milliseconds(1)
      result.add(
        key: key, processor: processor, painting: Double(end - handled) / 1e6, clock: clock, bytes: Double(device.takeByteCount()))
      _ = application.takeEffects()
    }
    return result
  }

  /// Measures animation by proposing and stepping continuously, letting each animation finish.
  static func move(on run: Run, stepCount: Int, size: Size) throws -> MotionResult {
    try withTerminal(size) { terminal, device in
      var application = ClusterScreen(run: run)
      application.isAnimationEnabled = true
      // A long run's summary is computed once, between frames. That is not animation.
      _ = application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs)
      while let wait = application.wakeAfterMilliseconds { _ = application.elapse(milliseconds: wait) }
      var result = MotionResult()
      for step in 0..<stepCount {
        for key in step % 20 == 0 ? [KeyEvent.character("p"), .enter] : [.character("l")] { application.handle(key) }
        terminal.paint(application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs))
        _ = device.takeByteCount()
        while let wait = application.wakeAfterMilliseconds {
          let start = Meter.threadNanoseconds
          _ = application.elapse(milliseconds: wait)
          terminal.paint(application.frame(size: terminal.size, glyphs: terminal.paintedGlyphs))
          let processor = Double(Meter.threadNanoseconds - start) / 1e6
          result.add(processor: processor, duration: wait, bytes: device.takeByteCount())
        }
        _ = application.takeEffects()
      }
      return result
    }
  }

  /// Runs `body` with a pseudo-terminal of the given size as the process's only terminal.
  private static func withTerminal<Result>(_ size: Size, _ body: (Terminal, PseudoTerminal) throws -> Result) throws -> Result {
    let theme = try ThemeLibrary { _ in nil }.theme(named: ThemeLibrary.defaultName)
    let device = try PseudoTerminal(columns: size.width, rows: size.height)
    defer { device.close() }
    let terminal = try Terminal(theme: theme, color: .indexed256) { $0 == "TERM" ? "xterm-256color" : nil }
    defer { terminal.close() }
    return try body(terminal, device)
  }
}

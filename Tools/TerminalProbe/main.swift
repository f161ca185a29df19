// A helper for the terminal tests. It draws a screen, displays the keys that it receives, and crashes or exits in various ways on request.
//
// Usage: terminal-probe [THEME [COLOR]]

import Foundation
import NcursesTerminal
import TerminalUI
import UserFiles

/// Prints an error to standard error and exits.
func fail(_ message: String, status: Int32) -> Never {
  FileHandle.standardError.write(Data("terminal-probe: \(message)\n".utf8))
  exit(status)
}

/// Recurses until the stack overflows. The addition prevents tail-call optimization.
@inline(never)
func overflow(_ depth: Int) -> Int { depth == .max ? 0 : overflow(depth + 1) + [depth].count }

/// Performs the action bound to a key, if any.
func performAction(for key: KeyEvent, _ screen: inout ProbeScreen, _ terminal: Terminal, _ library: ThemeLibrary) throws {
  switch key {
  case .character("C"): fatalError("deliberate crash")
  case .character("A"): abort()
  case .character("E"): exit(7)
  case .character("O"): print(overflow(0))
  case .character("w"): FileHandle.standardError.write(Data("a buffered line\n".utf8))
  case .character("m"): terminal.setMouse(!terminal.isMouseOn)
  case .character("B"): terminal.queryBackground()
  case .character("c"): screen.showsCursor.toggle()
  case .character("t"):
    let names = ThemeLibrary.builtInNames
    screen.theme = names[((names.firstIndex(of: screen.theme) ?? 0) + 1) % names.count]
    terminal.setTheme(try library.theme(named: screen.theme))
  case .control("l"): terminal.redraw()
  case .up: screen.cursor.move(by: -1, count: 3)
  case .down: screen.cursor.move(by: 1, count: 3)
  default: break
  }
}

let environment = { (name: String) in ProcessInfo.processInfo.environment[name] }
let arguments = CommandLine.arguments
let library = ThemeLibrary(environment: environment)
do {
  var screen = ProbeScreen(theme: arguments.count > 1 ? arguments[1] : ThemeLibrary.defaultName)
  let color = try ColorChoice(parsing: arguments.count > 2 ? arguments[2] : "auto")
  let terminal = try Terminal(theme: try library.theme(named: screen.theme), color: color, environment: environment)
  screen.events.append("depth \(terminal.depth)")
  while true {
    var buffer = CellBuffer(size: terminal.size)
    screen.draw(glyphs: terminal.glyphs, on: &buffer)
    terminal.paint(buffer)
    switch terminal.nextEvent() {
    case .key(.character("q")):
      terminal.close()
      exit(0)
    case .key(let key):
      screen.events.append("\(key)")
      try performAction(for: key, &screen, terminal, library)
    case .background(let brightness): screen.events.append("background \(brightness)")
    case .timeout: break
    case .ended(let signal):
      terminal.close()
      exit(signal.exitStatus)
    }
  }
} catch let error as TerminalError {
  fail("\(error)", status: error.exitStatus)
} catch let error as UserFileError {
  fail("\(error)", status: 2)
} catch {
  fail("\(error)", status: 64)
}

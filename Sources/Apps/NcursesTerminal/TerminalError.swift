/// An error opening the terminal. It is thrown before anything is drawn.
package enum TerminalError: Error, Hashable, Sendable, CustomStringConvertible {
  /// Standard input is a file or a pipe.
  case inputIsNotATerminal
  /// Standard output is a file or a pipe.
  case outputIsNotATerminal
  /// `TERM` is unset or empty.
  case typeNotSet
  /// Neither `TERM` nor its fallback has a terminfo entry.
  case typeUnknown(String)
  /// The terminal has no cursor addressing, for example `dumb`.
  case typeCannotBeDrawnOn(String)
  /// Initializing the terminal failed.
  case cannotBeSetUp(String)

  package var description: String {
    switch self {
    case .inputIsNotATerminal: "standard input is not a terminal; the interactive screen needs a terminal to read keys"
    case .outputIsNotATerminal: "standard output is not a terminal; the interactive screen needs a terminal to draw on"
    case .typeNotSet: "TERM is not set; set it to the terminal's type, such as xterm-256color"
    case .typeUnknown(let name):
      "TERM is '\(Self.shown(name))', which is not in the terminfo database; install its entry, or that of xterm-256color"
    case .typeCannotBeDrawnOn(let name):
      "TERM is '\(Self.shown(name))', which lacks cursor addressing; set it to the terminal's type, such as xterm-256color"
    case .cannotBeSetUp(let name): "cannot initialize the terminal with TERM set to '\(Self.shown(name))'"
    }
  }

  /// The process exit status, which is 2 for every terminal error.
  package var exitStatus: Int32 { 2 }

  /// Sanitizes the value of `TERM`, so that it can't inject line breaks or escape sequences into the message.
  private static func shown(_ name: String) -> String {
    String(name.prefix(60).map { $0.isASCII && !$0.isLetter && !$0.isNumber && !"-+._ ".contains($0) ? "?" : $0 })
  }
}

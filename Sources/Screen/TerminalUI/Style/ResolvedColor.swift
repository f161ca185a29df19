/// A concrete colour that can be sent to the terminal.
package enum ResolvedColor: Hashable, Sendable {
  case terminalDefault
  case ansi(ANSIColor)
  /// An index into the xterm 256-colour palette.
  case indexed(UInt8)
  case rgb(RGB)
}

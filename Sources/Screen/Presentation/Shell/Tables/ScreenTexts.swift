import Lessons
import Pictures
import Runs

/// The screen's static text: the descriptions of keys, commands and legend symbols.
package enum ScreenTexts {
  /// Every description of a key, command or legend symbol, in the order of the tables that define them.
  package static let all: [ShownText] =
    KeyBinding.table.map { ShownText("key \($0.keyText)", $0.help) } + Verbs.all.map { ShownText("command \($0.name)", $0.help) }
    + ScreenVerb.all.map { ShownText("command \($0.name)", $0.fullHelp) }
    + keyHints
    + Legend.groups.flatMap { group in group.entries.map { ShownText("legend: \($0.mark)", $0.meaning) } }

  private static var keyHints: [ShownText] {
    Components.all.flatMap { component in component.allKeyHints.map { ShownText("key in \(component.place)", $0.help) } }
  }
}

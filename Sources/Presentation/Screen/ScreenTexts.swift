import RaftLessons
import RaftSession

/// The texts of the screen that stand in tables: what keys and commands do, and what marks mean.
public enum ScreenTexts {
  /// All of them, table by table.
  public static let all: [ShownText] =
    KeyBinding.table.map { ShownText("key \($0.keyText)", $0.help) } + Verbs.all.map { ShownText("command \($0.name)", $0.help) }
    + ScreenVerb.all.map { ShownText("command \($0.name)", $0.help) }
    + offers
    + Legend.groups.flatMap { group in group.entries.map { ShownText("legend: \($0.mark)", $0.meaning) } }

  private static var offers: [ShownText] {
    Components.all.flatMap { component in component.allOffers.map { ShownText("key in \(component.place)", $0.help) } }
  }
}

import Races
import Runs

// What a front end asks about races.
extension ClusterScreen {
  var race: RaceMode? { modes.first(RaceMode.self) }

  /// Opens the race that ``PageLink/tokenAndRace(in:)`` has found.
  package mutating func openRace(_ text: String) throws(CommandFailure) {
    if let run = session.run { modes.open(RaceMode(try RaceLink(parsing: text, for: run.settings), of: run)) }
  }

  /// The end of a link to the open race. Empty if there is none.
  package var raceLinkEnding: String { race?.linkEnding ?? "" }

  /// Opens the race that ``raceLinkEnding`` described, if any.
  package mutating func reopenRace(linkEnding: String) throws(CommandFailure) {
    if let text = PageLink.tokenAndRace(in: PageLink.percentDecoded(linkEnding)).race { try openRace(text) }
  }
}

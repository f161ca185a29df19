import Runs
import Simulation
import TextFormats

extension ScreenVerb.CompletionContext {
  private static let breakPrefix: String = "break="
  /// Those that have a talk come first.
  private static let mutants: [Mutant] = {
    let taught = RuleTalk.all.map { $0.mutant }
    return taught + Mutant.all.filter { !taught.contains($0) }
  }()

  /// Completes the settings of a cluster line. The uncommon ones appear once their first letter has been typed.
  var ofSettings: [Completion] {
    let word = words.last ?? ""
    if word.hasPrefix(Self.breakPrefix) { return rules(completing: word) }
    let settings = word.isEmpty ? ScenarioSettings.common : ScenarioSettings.ofSimulations
    return finished(by: settings.map { ($0.name + ($0.usage == $0.name ? " " : "="), $0.help) })
  }

  /// Completes the last rule of `break=`, by the start of its name or else by a word of its description.
  private func rules(completing word: String) -> [Completion] {
    let typed = word.reversed().prefix { $0 != "=" && $0 != "," }
    let wanted = String(typed.reversed()).lowercased()
    let start = (words.dropLast() + [String(word.dropLast(typed.count))]).joined(separator: " ")
    var matches = Self.mutants.filter { $0.name.lowercased().hasPrefix(wanted) }
    if wanted.isEmpty { matches = RuleTalk.all.map { $0.mutant } }
    let isWord = wanted.count >= Self.searchedLengthMin
    if isWord { matches += Self.mutants.filter { !matches.contains($0) && $0.title.contains(text: wanted) } }
    return matches.map { (start + $0.name, $0.title) }
  }

  /// Nearly every description has a shorter text.
  private static let searchedLengthMin: Int = 3
}

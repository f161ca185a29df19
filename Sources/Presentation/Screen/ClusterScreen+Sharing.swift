import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Shows a token that rebuilds this state in another terminal.
  mutating func share() {
    do {
      let line = "fastraft \(try ShareToken(run).text)"
      effects.append(.copy(line))
      open(ShareOverlay(line: line))
    } catch { problem("\(error)") }
  }

  /// Explains a word of the vocabulary or a rule.
  mutating func explain(_ word: String) -> Bool {
    if word.isEmpty { return false }
    guard let entry = Glossary.entry(for: word) else {
      let near = Glossary.suggestions(for: word).prefix(5).joined(separator: ", ")
      problem(near.isEmpty ? "\"\(word)\" is not in the glossary" : "\"\(word)\" is not in the glossary; near it are \(near)")
      return true
    }
    if Glossary.entries.contains(entry) {
      open(GlossaryOverlay(at: entry.word))
      return true
    }
    var text = entry.text
    for rule in entry.rules(fastPath: run.settings.fastPath) { text += "\n\n\(rule.citation)" }
    if !entry.related.isEmpty { text += "\n\nSee also: \(entry.related.joined(separator: ", "))" }
    open(TextOverlay(title: entry.word, text: text))
    return true
  }

  /// A race of the run's proposals that has come to its end, as a web page.
  public func racePage() -> String { page(of: RaceMode(settled: scene()).race) }

  /// The race that is open, if one is.
  private var openRace: RaceMode? { stack.lazy.compactMap { $0 as? RaceMode }.last }

  /// The race that is open, or else one of the run's proposals that has come to its end.
  var race: RaceMode { openRace ?? RaceMode(settled: scene()) }

  private func page(of race: Race) -> String {
    let title = "Fast track or classic Raft?" + (scenarioTitle.map { " \($0)" } ?? "")
    return PlainText.harmless(names.render { RacePageExport.text(of: race, title: title) }, isDocument: true)
  }

  /// `logs FILE` names a part of the screen; a file of that name alone is a file.
  private static func partAndPath(_ text: String) -> (part: ScreenPart?, path: String) {
    let words = text.split(separator: " ", maxSplits: 1).map(String.init)
    guard words.count == 2, let part = ScreenPart(rawValue: words[0]) else { return (nil, path(text)) }
    return (part, path(words[1]))
  }

  /// Writes the run, the race, the screen or a part of it to a file in another format.
  mutating func export(_ rest: String) -> Bool {
    let words = rest.split(separator: " ", maxSplits: 1).map(String.init)
    guard words.count == 2 else {
      guard let name = words.first, ExportFormat(rawValue: name) != nil || PictureFormat(rawValue: name) != nil else { return false }
      problem("the file's name is missing, as in: export \(name) run.\(name)")
      return true
    }
    let (part, path) = Self.partAndPath(words[1])
    autosave.isSaving = false
    if words[0] == ExportFormat.html.rawValue, part == .race || (part == nil && openRace != nil) {
      effects.append(.save(path: path, text: page(of: race.race)))
    } else if let part, PictureFormat(rawValue: words[0])?.hasParts != true {
      problem("\(words[0]) is no format for \(part.rawValue) alone; svg and text are")
    } else if let format = ExportFormat(rawValue: words[0]) {
      effects.append(
        .save(path: path, text: PlainText.harmless(names.render { format.text(of: run) }, isDocument: true)))
    } else if let format = PictureFormat(rawValue: words[0]) {
      effects.append(.picture(path: path, format, of: part))
    } else {
      return false
    }
    return true
  }
}

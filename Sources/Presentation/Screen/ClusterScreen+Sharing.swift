import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Copies and shows a command line, or on the web page a link, that reproduces the current state.
  mutating func share() {
    do {
      let token: String = if let solvedToken { solvedToken } else { try ShareToken(run).text }
      let line: String = (pageAddress.map { $0 + "#" } ?? "fastraft ") + token
      effects.append(.copy(line))
      open(ShareOverlay(line: line, isLink: pageAddress != nil))
    } catch { problem("\(error)") }
  }

  /// Explains a glossary term or a rule.
  mutating func explain(_ word: String) -> Bool {
    if word.isEmpty { return false }
    guard let entry = Glossary.entry(for: word) else {
      let near: String = Glossary.suggestions(for: word).prefix(5).joined(separator: ", ")
      problem(near.isEmpty ? "\"\(word)\" is not in the glossary" : "\"\(word)\" is not in the glossary; similar terms: \(near)")
      return true
    }
    if Glossary.entries.contains(entry) {
      open(GlossaryOverlay(at: entry.word))
      return true
    }
    var text: String = entry.text
    for rule in entry.rules(fastPath: source.run?.settings.fastPath ?? false) { text += "\n\n\(rule.citation)" }
    if !entry.related.isEmpty { text += "\n\nSee also: \(entry.related.joined(separator: ", "))" }
    open(TextOverlay(title: entry.word, text: text))
    return true
  }

  /// Repeats this run's proposals in a fast-track cluster and a classic cluster, and returns a web page that compares the results.
  public func racePage() -> String { page(of: RaceMode(settled: run, context()).race) }

  private var openRace: RaceMode? { stack.lazy.compactMap { $0.unwrapped(as: RaceMode.self) }.last }

  /// The currently open race, which compares the fast track with classic Raft. If no race is open, this creates one from the run's
  /// proposals and runs it to completion.
  var race: RaceMode { openRace ?? RaceMode(settled: run, context()) }

  private func page(of race: Race) -> String {
    RacePageExport.text(of: race, title: "Fast track or classic Raft?" + (scenarioTitle.map { " \($0)" } ?? ""), names: names)
  }

  /// Splits the text at its first space, even if a combining mark follows the space and so forms one `Character` with it.
  static func firstWordAndRest(_ text: String) -> [String] {
    text.utf8.split(separator: UInt8(ascii: " "), maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Splits the arguments of `:export` into an optional screen part and a path. In `logs FILE` the first word is a part, but `logs` alone
  /// is a path.
  static func partAndPath(_ text: String) -> (part: ScreenPart?, path: String) {
    let words: [String] = firstWordAndRest(text)
    guard words.count == 2, let part = ScreenPart(rawValue: words[0].lowercased()) else { return (nil, path(text)) }
    return (part, path(words[1]))
  }

  /// Exports the run, the race, the screen or a part of the screen.
  mutating func export(_ rest: String) -> Bool {
    let words: [String] = Self.firstWordAndRest(rest)
    guard let name = words.first?.lowercased(), ExportFormat(rawValue: name) != nil || PictureFormat(rawValue: name) != nil else {
      return false
    }
    guard words.count == 2 else {
      problem("missing file name; try: export \(name) run.\(name)")
      return true
    }
    let (part, path): (ScreenPart?, String) = Self.partAndPath(words[1])
    autosave.isSaving = false
    exportWarning = nil
    if let part, !canExport(part) {
      problem("The \(part.rawValue) cannot be exported from \(source.traits.name).")
    } else if name == ExportFormat.html.rawValue, part == .race || (part == nil && openRace != nil) {
      effects.append(.save(path: path, text: page(of: race.race)))
    } else if let part, PictureFormat(rawValue: name)?.hasParts != true {
      problem("\(name) cannot export the \(part.rawValue) alone; use svg or text")
    } else if let format = ExportFormat(rawValue: name) {
      guard let exported = source.export(format, title: scenarioTitle, names: names) else {
        problem("Only pictures can be exported from \(source.traits.name); use svg, text or asciicast.")
        return true
      }
      exportWarning = exported.truncation?.warning
      effects.append(.save(path: path, text: exported.text))
    } else if let format = PictureFormat(rawValue: name) {
      if format == .asciicast { exportWarning = Self.truncation(ofRecording: source.recordedEvents)?.warning }
      effects.append(.picture(path: path, format, of: part))
    }
    return true
  }
}

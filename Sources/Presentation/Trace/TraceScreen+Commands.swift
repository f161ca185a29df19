import ClusterView
import RaftExport
import RaftSession
import RaftTraces
import TerminalUI

extension TraceScreen {
  private static let formats: [Completion] =
    ExportFormat.allCases.map { ("export \($0.rawValue) ", $0.help) } + PictureFormat.allCases.map { ("export \($0.rawValue) ", $0.help) }
  private static let commands: [Completion] = [
    ("export ", "Export the run, the screen or one part (logs, votes, messages or clients)."), ("goto ", "Go to an event."),
    ("line ", "Go to a line of the file."), ("run ", "Go to another run in the file."), ("theme ", "Switch to another theme."),
    ("mouse", "Turn mouse support on or off."), ("help", "List the keys."), ("quit", "Quit."),
  ]

  mutating func openPalette(text: String) {
    var prompt: PromptOverlay = PromptOverlay(.command, text: text)
    prompt.prepare(history: input.commandHistory) { typed, _ in
      (typed.hasPrefix("export ") ? Self.formats : Self.commands).filter { $0.text.hasPrefix(typed) && $0.text != typed }
    }
    stack.append(prompt)
  }

  mutating func perform(line: String) {
    let words: [String] = ClusterScreen.firstWordAndRest(line)
    let rest: String = words.count > 1 ? words[1] : ""
    switch (words.first?.lowercased() ?? "", Int(rest)) {
    case ("goto", let event?): seek(to: event)
    case ("line", let number?):
      let file: String = run.location(of: max(step, 1)).file
      let found: Int? = (1...run.stepCount).first { run.location(of: $0).file == file && run.location(of: $0).line >= number }
      seek(to: found ?? run.stepCount)
    case ("run", let number?) where (1...runs.count).contains(number):
      seek(to: runs[number - 1].firstViolation?.step ?? .max, run: number - 1)
    case ("goto", _), ("line", _): report(problem: "expected a number, as in: \(words[0]) 12")
    case ("run", _): report(problem: "expected a run from 1 to \(runs.count)")
    case ("export", _): export(rest)
    case ("theme", _): if rest.isEmpty { perform(.theme) } else { effects.append(.theme(rest)) }
    case ("mouse", _):
      preferences.isMouseOn = rest.isEmpty ? !preferences.isMouseOn : rest != "off"
      effects.append(.mouse(preferences.isMouseOn))
    case ("help", _): perform(.help)
    case ("quit", _), ("q", _): effects.append(.quit)
    default: report(problem: "A trace is read-only. Its commands are export, goto, line, run, theme, mouse, help and quit.")
    }
  }

  private mutating func export(_ rest: String) {
    let words: [String] = ClusterScreen.firstWordAndRest(rest)
    guard words.count == 2 else { return report(problem: "expected a format and a file, as in: export html run.html") }
    let (name, tail): (String, [String]) = (words[0].lowercased(), ClusterScreen.firstWordAndRest(words[1]))
    let isClients: Bool = tail.count == 2 && tail[0].lowercased() == "clients"
    let (part, path): (ScreenPart?, String) = isClients ? (nil, ClusterScreen.path(tail[1])) : ClusterScreen.partAndPath(words[1])
    (exportWarning, exportsClients) = (nil, isClients)
    if part == .race {
      report(problem: "A race cannot be exported from a trace.")
    } else if (part != nil || isClients) && PictureFormat(rawValue: name)?.hasParts != true {
      report(problem: "\(name) cannot export a part of the screen; use svg or text")
    } else if let format = ExportFormat(rawValue: name) {
      let exported: ExportedText = format.export(run, title: title, to: step)
      exportWarning = exported.truncation?.warning
      effects.append(.save(path: path, text: exported.text))
    } else if let format = PictureFormat(rawValue: name) {
      effects.append(.picture(path: path, format, of: part))
    } else {
      let known: [String] = ExportFormat.allCases.map { $0.rawValue } + PictureFormat.allCases.map { $0.rawValue }
      report(problem: "unknown format \"\(name)\"; expected one of \(known.joined(separator: ", "))")
    }
  }
}

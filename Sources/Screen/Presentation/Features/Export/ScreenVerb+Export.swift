import Runs

extension ScreenVerb {
  static let export = ScreenVerb(
    usage: "export FORMAT [PART] FILE",
    help: HelpText(
      summary: "Export the run, or a picture of all or part of the screen",
      more: [
        "Formats: \(ScreenExportFormat.all.map { $0.name }.joined(separator: ", ")).",
        "Parts: \(ScreenPart.allCases.map { $0.rawValue }.joined(separator: ", ")); of an animation, request or run.",
      ]), keepsLastSpace: true
  ) { screen, arguments in
    guard let actions = ExportRequest(arguments)?.actions(on: screen) else { return false }
    screen.perform(actions)
    return true
  }
  .completing { typing in
    if typing.words.count == 2 { return typing.finished(by: ExportRequest(typing.words[0])?.choices ?? []) }
    return typing.one(of: ScreenExportFormat.all.map { ("\($0.name) ", $0.help) })
  }
  .completingPath { ExportRequest($0)?.typedPath }
}

import Narration
import Raft
import Runs
import Simulation
import StateSearch
import TerminalUI

/// The answers to the usual exam questions about logs. Unless the logs are impossible, every other key acts on the run below it.
struct AnswersOverlay: TextDialog {
  static let place: String = "the answers about logs"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec(.choose, label: "how it happened"), KeyHintSpec.rows("scroll", place: .help)] + KeyHintSpec.close()

  let shape: DialogShape = .text(width: .max)
  var cursor = ListCursor()
  private let answers: LogAnswers
  private let figure: String

  init(_ answers: LogAnswers, figure: String) {
    self.answers = answers
    self.figure = figure
  }

  private var enterLabel: String { answers.history == nil ? "change the logs" : "how it happened" }

  var keyHints: [KeyHintSpec] {
    let ofRun = [KeyHintSpec(.recovery, label: "elections", place: .bar), KeyHintSpec(.campaign, label: "elect", place: .bar)]
    return [KeyHintSpec(.choose, label: enterLabel)] + (answers.isImpossible ? [] : ofRun) + Self.allKeyHints.dropFirst()
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    guard let history = answers.history, let scenario = try? Scenario.parse(history.text, file: "history", rules: .current) else {
      return [.choose: [.close, .open(LogsPrompt(text: figure))]]
    }
    return [.choose: [.close] + OpenJob(runner: ScenarioRunner(scenario: scenario, file: "history"), file: nil).start()]
  }

  func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let isOwn = press.action.map { [.close, .help, .rowDown, .rowUp].contains($0) } == true
    return isOwn || answers.isImpossible ? nil : [.close, .key(press.key)]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let verdict = answers.possibility
    let role: StyleRole = answers.isImpossible ? .error : answers.history == nil ? .warning : .success
    var body: [DialogLine] = [.paragraph(StyledText(verdict.lead, role, .bold) + StyledText(" " + answers.winners, .text, .bold))]
    if !verdict.detail.isEmpty { body.append(.paragraph(StyledText(verdict.detail))) }
    body += [DialogLine(kind: .spacer)] + AnswersTable(answers, in: room).lines
    if !answers.isImpossible {
      body += [
        DialogLine(kind: .spacer),
        .paragraph(StyledText("Safe entries  ", .heading, .bold) + StyledText(answers.safety.joined(separator: " "))),
      ]
    }
    var content = DialogContent(title: "Your logs, in " + (answers.settings.fastPath ? "Fast Raft" : "classic Raft"), body: body)
    // The board has the same logs, and would only distract.
    content.height = room.height
    content.buttons = [(.choose, answers.history == nil ? "Change the logs" : "How it happened")]
    return content
  }
}

import Explanations
import Runs
import Simulation
import TerminalUI

/// The field of `:logs`, which takes a typed or pasted figure of logs.
struct LogsPrompt: PromptDialog {
  static let place: String = "the field for logs"
  static let allKeyHints: [KeyHintSpec] = []

  let shape: DialogShape = .prompt(width: .max)
  let keyHints: [KeyHintSpec] = [KeyHintSpec(fixed: "Enter", label: "answer"), KeyHintSpec(fixed: "Esc", label: "close")]
  private var editor: LineEditor
  /// The run's own given state, which is meant if nothing is typed. Without one, Figure 7 of the Raft paper is.
  private let given: ClusterSettings?
  /// Why the last answer could not be read.
  private var problem: String?

  private static let figure7: String =
    "1 1 1 4 4 5 5 6 6 6 | 1 1 1 4 4 5 5 6 6 | 1 1 1 4 | 1 1 1 4 4 5 5 6 6 6 6 | 1 1 1 4 4 5 5 6 6 6 7 7 | 1 1 1 4 4 4 4 | "
    + "1 1 1 2 2 2 3 3 3 3 3"

  init(text: String, given: ClusterSettings? = nil, problem: String? = nil) {
    editor = LineEditor(text: text)
    self.given = given
    self.problem = problem
  }

  private var suggestion: String { given.map { LogFigure.text(of: $0.givenLogs) } ?? Self.figure7 }

  /// Handles `:logs`. Without a figure it opens the field.
  static func actions(for figure: String, in source: any EventSource) -> [ScreenAction] {
    guard !figure.isEmpty else {
      return [.open(LogsPrompt(text: "", given: source.run.flatMap { $0.settings.given.logs.isEmpty ? nil : $0.settings }))]
    }
    do { return AnswersJob(figure, of: ClusterSettings(logs: try LogFigure.logs(in: figure))).start() } catch {
      return [.open(LogsPrompt(text: figure, problem: error.description.asSentence + "."))]
    }
  }

  mutating func edit(_ press: KeyPress) {
    problem = nil
    guard case .paste(let text) = press.key else {
      _ = editor.handle(press.key)
      return
    }
    // A figure may be pasted a line at a time.
    let separator = text.last?.isNewline == true ? " | " : ""
    _ = editor.handle(.paste(LogFigure.oneLine(text) + separator))
  }

  func submit(_ context: RenderContext) -> [ScreenAction] {
    if editor.text.isEmpty, let given { return AnswersJob(suggestion, of: given).start() }
    // A line of the manual or of a scenario may be pasted whole.
    let command: String = [":logs ", "logs ", "given logs "].first { editor.text.hasPrefix($0) } ?? ""
    return Self.actions(for: editor.text.isEmpty ? suggestion : String(editor.text.dropFirst(command.count)), in: context.source)
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let help = StyledText("Type or paste the logs. A number is an entry's term, and | separates the logs.", .explanation)
    let line = DialogLine(cells: [problem.map { StyledText($0, .warning) } ?? help], margin: 1)
    return DialogContent(body: [line], footer: [DialogLine(kind: .input(editor, suggestion: suggestion), cells: [StyledText(" logs: ")])])
  }
}

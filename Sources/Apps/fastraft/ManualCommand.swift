import ArgumentParser
import Explanations
import Lessons
import Pictures
import Platform
import Presentation
import Runs
import Simulation

/// `fastraft manual`: the man page, generated from the same tables as the help, the keys, the commands and the legend.
struct ManualCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "manual",
    abstract: "Print the manual page in roff format.",
    discussion: "Save it as fastraft.1 in your MANPATH, or read it directly: fastraft manual | man -l -")

  func run() throws { try Output.document(try Self.page().text) }

  static func page() throws -> RoffPage {
    let program = try CommandDescription.program()
    var page = RoffPage(name: "fastraft", section: 1, version: "fastraft \(programVersion)")
    page.section("name")
    page.paragraph("fastraft - \(lowercasedFirst(program.abstract ?? ""))")
    page.section("synopsis")
    for line in [Fastraft.screenUsage] + program.shownSubcommands.map({ "fastraft \($0.commandName) \($0.usage)" }) { page.usage(line) }
    page.section("description")
    page.paragraphs(program.discussion ?? "")
    addExamples(to: &page)
    page.section("options")
    page.options(program.shownArguments)
    page.section("subcommands")
    for command in program.shownSubcommands { page.subcommand(command) }
    addKeys(to: &page)
    addCommands(to: &page)
    addMarks(to: &page)
    addBuiltIns(to: &page)
    addPlaces(to: &page)
    return page
  }

  static func lowercasedFirst(_ text: String) -> String {
    let text = text.hasSuffix(".") ? String(text.dropLast()) : text
    return text.prefix(1).lowercased() + text.dropFirst()
  }

  private static func addExamples(to page: inout RoffPage) {
    let examples: KeyValuePairs<String, String> = [
      "fastraft lesson why-consensus": "Start the course at its first lesson.",
      "fastraft --present --nodes 3 --classic": "Show three nodes of classic Raft, laid out for a projector.",
      "fastraft leader-dies-after-fast-commit": "Step through a built-in scenario.",
      "fastraft why fast-commit --at 33": "Explain event 33 of a scenario without opening the screen.",
      "fastraft export fast-commit --format svg --part messages --output commit.svg": "Save a message diagram for a slide.",
      "fastraft export classic-commit --format trace --output run.log": "Write an example of the trace that your own Raft can print.",
      "fastraft open run.log --check": "Check a trace against the rules of Raft.",
      "fastraft compare --network datacenter --seeds 1 --rounds 2 --loss 0": "Compare the latency of the fast track and classic Raft.",
      "fastraft serve --nodes 3": "Run three real nodes on this machine. Their HTTP ports are 7101 to 7103.",
    ]
    page.section("examples")
    for (command, purpose) in examples { page.item(command, purpose) }
  }

  private static func addKeys(to page: inout RoffPage) {
    page.section("keys")
    page.paragraph("Type a number before a key to repeat it. You can rebind every key: see FILES.")
    for group in KeyBinding.Group.allCases {
      page.subsection(group.rawValue)
      for binding in KeyBinding.table where binding.group == group {
        page.item(binding.keyText, binding.help + binding.placeText)
      }
    }
  }

  private static func addCommands(to page: inout RoffPage) {
    page.section("commands")
    page.paragraph("The command palette (:) accepts the same commands as scenario files, plus commands that control the screen.")
    page.subsection("The cluster")
    for verb in Verbs.all { page.item(verb.usage, verb.help) }
    page.subsection("Only in files")
    page.item("repeat COUNT ... end", "repeats the commands between the two lines")
    page.item("cluster SETTING ...", "sets up the cluster; it must come before the first command")
    for option in ScenarioSettings.all { page.item("cluster \(option.usage)", option.help.replacing("`", with: "")) }
    page.subsection("The screen")
    for verb in ScreenVerb.all { page.item(verb.usage, verb.fullHelp) }
  }

  private static func addMarks(to page: inout RoffPage) {
    page.section("marks")
    for group in Legend.groups {
      page.subsection(group.title)
      for entry in group.entries { page.item(entry.mark, entry.meaning) }
    }
  }

  private static func addBuiltIns(to page: inout RoffPage) {
    page.section("scenarios")
    for scenario in BuiltInScenario.all { page.item(scenario.name, scenario.title) }
    page.section("lessons")
    for chapter in CourseChapter.all {
      page.subsection(chapter.title)
      for lesson in chapter.lessons {
        guard let parsed = try? lesson.lesson() else { continue }
        page.item(lesson.name, "\(parsed.title) (\(lesson.statedEffort ?? parsed.readingTime)): \(parsed.teaches)")
      }
    }
  }

  private static func addPlaces(to page: inout RoffPage) {
    page.section("environment")
    page.item("TERM, COLORTERM", "The type of the terminal, and whether it shows 24-bit colour. An unknown type means xterm-256color.")
    page.item("NO_COLOR", "If set and not empty, disables colour. --color overrides it.")
    page.item("LC_ALL, LC_CTYPE, LANG", "If the locale is not UTF-8, only ASCII characters are drawn.")
    page.item("XDG_CONFIG_HOME, HOME", "The base directory of your configuration and themes.")
    page.section("files")
    page.item("$XDG_CONFIG_HOME/fastraft/config.toml", "Your default settings and key bindings. fastraft config prints a template.")
    page.item("$XDG_CONFIG_HOME/fastraft/themes/NAME.toml", "Your own themes.")
    page.paragraph("If XDG_CONFIG_HOME is not set, these files are in ~/.config.")
    page.section("exit status")
    page.item("0", "Success.")
    page.item("1", "An expectation or a safety property failed.")
    page.item("2", "A file or the environment is unusable.")
    page.item("3", "A search stopped before it was complete.")
    page.item("64", "A bad argument.")
  }
}

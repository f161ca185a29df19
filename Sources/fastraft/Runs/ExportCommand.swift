import ArgumentParser
import Presentation
import RaftExport
import RaftSession
import RaftSimulation
import TerminalUI
import UserFiles

extension ScreenPart: ExpressibleByArgument {}

/// `fastraft export`: a run in other people's formats.
struct ExportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export",
    abstract: "Write a scenario's run as a web page or JSON Lines, for ShiViz, Mermaid or asciinema, or a screen of it as SVG or text.",
    usage:
      "fastraft export <file> --format <format> [--part <part>] [--output <path>] [--from <event>] [--to <event>] [--width <columns>] [--height <rows>] [--theme <name|path>] [--ascii] [--names <paper|etcd>]",
    discussion: Format.allCases.map { "\($0): \($0.help)." }.joined(separator: "\n"))

  /// What can be written.
  enum Format: CaseIterable, ExpressibleByArgument, CustomStringConvertible {
    case run(ExportFormat)
    case screen(PictureFormat)
    case token

    static let allCases = ExportFormat.allCases.map(Format.run) + PictureFormat.allCases.map(Format.screen) + [.token]

    init?(argument: String) {
      guard let format = Self.allCases.first(where: { $0.description == argument.lowercased() }) else { return nil }
      self = format
    }

    static var allValueStrings: [String] { allCases.map(\.description) }

    var description: String {
      switch self {
      case .run(let format): format.rawValue
      case .screen(let format): format.rawValue
      case .token: "token"
      }
    }

    /// Whether it is a picture of one moment.
    var isStill: Bool { if case .screen(let format) = self { format != .asciicast } else { false } }
    /// Whether it is a web page.
    var isPage: Bool { if case .run(.html) = self { true } else { false } }
    /// Whether it tells of several events, of which some can be left out.
    var hasRange: Bool { description == "asciicast" || description == "mermaid" }

    var help: String {
      switch self {
      case .run(let format): format.help
      case .screen(let format): format.help
      case .token: "the run and an event in one line, as fastraft share prints it"
      }
    }
  }

  @Argument(
    help: ArgumentHelp("A scenario file, or the name of a built-in scenario.", valueName: "file"), completion: Completions.scenarios)
  var file: String

  @Option(
    name: .long, help: ArgumentHelp("What to write: \(Format.allValueStrings.joined(separator: ", ")).", valueName: "format"))
  var format: Format

  @Option(name: .shortAndLong, help: ArgumentHelp("Where to write it. (default: standard output)", valueName: "path"), completion: .file())
  var output: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Write one part of the screen only, as svg or text: \(ScreenPart.allCases.map(\.rawValue).joined(separator: ", ")).",
      valueName: "part"))
  var part: ScreenPart?

  @Option(
    name: .long,
    help: ArgumentHelp("The first event of asciicast, mermaid and the messages. (default: the first that fits)", valueName: "event"))
  var from: Int?

  @Option(
    name: [.customLong("to"), .customLong("at")],
    help: ArgumentHelp(
      """
      The event that svg, text and token show, at which html opens, and with which asciicast and mermaid end. (default: the last, for html the \
      first with a leader)
      """,
      valueName: "event"))
  var at: Int?

  @Option(name: .long, help: ArgumentHelp("The width of asciicast, svg and text.", valueName: "columns"))
  var width = 120

  @Option(name: .long, help: ArgumentHelp("The height of asciicast, svg and text.", valueName: "rows"))
  var height = 36

  @OptionGroup var naming: NamesOption

  @OptionGroup var look: LookOptions

  func validate() throws {
    guard (80...400).contains(width), (24...200).contains(height) else {
      throw ValidationError("export: expected --width from 80 to 400 and --height from 24 to 200")
    }
    if part != nil && !format.isStill && !(part == .race && format.isPage) {
      throw ValidationError("export: --part is for the formats svg and text, and --part race for html too")
    }
    if from != nil && part != .messages && !format.hasRange {
      throw ValidationError("export: --from is for asciicast, mermaid, and svg or text with --part messages")
    }
    if look.mouse || look.color != nil {
      throw ValidationError("export: --mouse and --color are about terminals; accepted are --theme and --ascii")
    }
  }

  func run() throws {
    let start = try Start(file: file, settings: ClusterSettings())
    if let problem = start.problem { throw Failure.failed(problem) }
    var run = start.run
    let event = at ?? run.eventCount
    guard (0...run.eventCount).contains(event) else {
      throw Failure(message: "export: there is no event \(event); expected --at from 0 to \(run.eventCount)", status: 64)
    }
    if let from, !(1...max(event, 1)).contains(from) {
      throw Failure(message: "export: --from \(from): expected an event from 1 to \(event), where the export ends", status: 64)
    }
    // A page opens where there is something to see, and plays on from there.
    run.seek(to: format.isPage && part == nil && at == nil ? 0 : event)
    // Files are looked at on terminals, too.
    let text = PlainText.harmless(try text(of: run, title: start.title ?? file), isDocument: true)
    if let output { try TextFile.writeNew(output, text) } else { try Output.document(text) }
  }

  private func text(of run: Run, title: String) throws -> String {
    switch format {
    case .run(.html) where part == .race: return ClusterScreen(run: run, scenarioTitle: title).racePage()
    case .run(.mermaid) where from != nil || at != nil:
      return (naming.names ?? .etcd).render { MermaidExport.text(of: run, events: (from ?? 1)...max(run.cursor, 1)) }
    case .run(let format): return (naming.names ?? .etcd).render { format.text(of: run, title: title) }
    case .token: return try ShareCommand.token(of: run) + "\n"
    case .screen(let format): return try screen(of: run, as: format, title: title)
    }
  }

  private func screen(of run: Run, as format: PictureFormat, title: String) throws -> String {
    let setting = try ScreenSetting(look)
    var model = ClusterScreen(run: run, scenarioTitle: title)
    if let names = naming.names { model.use(names) }
    let size = Size(width: width, height: height)
    let glyphs = setting.options.ascii ? GlyphSet.ascii : .unicode
    if let part { return model.picture(format, of: part, from: from, size: size, glyphs: glyphs, theme: setting.theme) ?? "" }
    if format == .asciicast { return model.recording(of: (from ?? 0)...run.cursor, size: size, theme: setting.theme, glyphs: glyphs) }
    return model.picture(format, of: nil, size: size, glyphs: glyphs, theme: setting.theme) ?? ""
  }
}

import RaftExport

/// The arguments of `:export`: a format, perhaps a part of the screen, and a path.
struct ExportRequest {
  private let format: String
  private var part: ScreenPart?
  private var path: String?

  /// Returns nil if the first word is not a format.
  init?(_ arguments: String) {
    let words = Self.firstWordAndRest(arguments)
    format = words.first?.lowercased() ?? ""
    guard ExportFormat(rawValue: format) != nil || PictureFormat(rawValue: format) != nil else { return nil }
    guard words.count == 2 else { return }
    // In `logs FILE` the first word is a part, but `logs` alone is a path.
    let rest = Self.firstWordAndRest(words[1])
    if rest.count == 2 { part = ScreenPart(rawValue: rest[0].lowercased()) }
    path = ScreenVerb.path(part == nil ? words[1] : rest[1])
  }

  /// Splits the text at its first space, even if a combining mark follows the space and so forms one `Character` with it.
  private static func firstWordAndRest(_ text: String) -> [String] {
    text.utf8.split(separator: UInt8(ascii: " "), maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
  }

  private var fileExtension: String {
    switch format {
    case ExportFormat.shiviz.rawValue, ExportFormat.trace.rawValue: "log"
    case ExportFormat.mermaid.rawValue: "mmd"
    case PictureFormat.asciicast.rawValue: "cast"
    case PictureFormat.text.rawValue: "txt"
    default: format
    }
  }

  /// Returns the action that writes the file, asks for its name, or says why it cannot be written.
  func action(on screen: ClusterScreen) -> ScreenAction {
    let source = screen.session.source
    let picture = PictureFormat(rawValue: format)
    guard let path else {
      let name = screen.race == nil ? "run" : "race"
      return .open(PromptOverlay(.fileName(command: "export \(format)"), suggestion: "\(name).\(fileExtension)"))
    }
    if let part, !screen.canExport(part) { return .problem("The \(part.rawValue) cannot be exported from \(source.traits.name).") }
    let meansRace = part == .race || (part == nil && screen.race != nil)
    if format == ExportFormat.html.rawValue, meansRace, let page = screen.racePage() { return .export(.save(path: path, text: page)) }
    if format == ExportFormat.html.rawValue, part == nil, screen.isOnSlide, let talk = TalkHandout(screen) {
      return .export(.save(path: path, text: WebPageExport.text(of: talk, names: screen.session.names)))
    }
    if let part, picture?.hasParts != true { return .problem("\(format) cannot export the \(part.rawValue) alone; use svg or text") }
    if let picture {
      let truncation = picture == .asciicast ? ScreenFilm.truncation(ofRecording: source.recordedEvents) : nil
      return .export(.picture(path: path, picture, of: part), warning: truncation?.warning)
    }
    guard let kind = ExportFormat(rawValue: format), let exported = source.export(kind, title: screen.title, names: screen.session.names)
    else {
      return .problem("Only pictures can be exported from \(source.traits.name); use svg, text or asciicast.")
    }
    return .export(.save(path: path, text: exported.text), warning: exported.truncation?.warning)
  }
}

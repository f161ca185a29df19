import Exports

/// A format of `:export`.
enum ScreenExportFormat: Hashable, Sendable {
  case run(ExportFormat)
  case picture(PictureFormat)
  case animation

  static let all: [ScreenExportFormat] = ExportFormat.allCases.map { .run($0) } + PictureFormat.allCases.map { .picture($0) } + [.animation]

  var name: String {
    switch self {
    case .run(let format): format.rawValue
    case .picture(let format): format.rawValue
    case .animation: "animation"
    }
  }

  var help: String {
    switch self {
    case .run(let format): format.help
    case .picture(let format): format.help
    case .animation: "the last request or the run as a moving SVG"
    }
  }

  var fileExtension: String {
    switch self {
    case .run(.shiviz), .run(.trace): "log"
    case .run(.mermaid): "mmd"
    case .picture(.asciicast): "cast"
    case .picture(.text): "txt"
    case .animation: "svg"
    case .run, .picture: name
    }
  }

  var hasParts: Bool { if case .picture(let format) = self { format.hasParts } else { false } }
}

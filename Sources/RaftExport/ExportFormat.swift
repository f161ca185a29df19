import RaftSession

/// A format for a whole run. The raw value is its name in `fastraft export` and `:export`.
public enum ExportFormat: String, CaseIterable, Sendable {
  case jsonl
  case shiviz
  case mermaid
  case html

  public var help: String {
    switch self {
    case .jsonl: "one JSON object per event"
    case .shiviz: "a log for ShiViz, which draws the happened-before order"
    case .mermaid: "a sequence diagram for documents"
    case .html: "a self-contained web page that plays the run"
    }
  }

  /// - Parameter title: Used by the formats that have one.
  public func export(_ run: Run, title: String? = nil, names: MessageNames = .etcd) -> ExportedText {
    switch self {
    case .jsonl: ExportedText(JSONLinesExport.text(of: run, names: names))
    case .shiviz: ExportedText(ShiVizExport.text(of: run, names: names))
    case .mermaid: MermaidExport.export(run, names: names)
    case .html: ExportedText(WebPageExport.text(of: run, title: title, names: names))
    }
  }
}

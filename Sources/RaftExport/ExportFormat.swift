import RaftSession

/// A format of somebody else's in which a run can be written, by the name that `fastraft export` and `:export` know.
public enum ExportFormat: String, CaseIterable, Sendable {
  /// JSON Lines.
  case jsonl
  /// A log with vector clocks.
  case shiviz
  /// A sequence diagram.
  case mermaid
  /// A web page.
  case html

  /// What it is for.
  public var help: String {
    switch self {
    case .jsonl: "an event a line, for programs"
    case .shiviz: "a log for ShiViz, which draws the happened-before order"
    case .mermaid: "a sequence diagram for documents"
    case .html: "a web page that plays the run, in one file"
    }
  }

  /// The run in this format.
  ///
  /// - Parameter title: What it is called, where the format has a place for it.
  public func text(of run: Run, title: String? = nil) -> String {
    switch self {
    case .jsonl: JSONLinesExport.text(of: run)
    case .shiviz: ShiVizExport.text(of: run)
    case .mermaid: MermaidExport.text(of: run)
    case .html: WebPageExport.text(of: run, title: title)
    }
  }
}

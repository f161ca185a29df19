import Runs
import Traces

/// A file format in which a whole run can be exported. The raw value is the format's name in `fastraft export` and `:export`.
package enum ExportFormat: String, CaseIterable, Sendable {
  case jsonl
  case shiviz
  case mermaid
  case html
  case trace

  package var help: String {
    switch self {
    case .jsonl: "one JSON object per event"
    case .shiviz: "a log for ShiViz, which draws the happened-before order"
    case .mermaid: "a Mermaid sequence diagram to embed in documents"
    case .html: "a self-contained web page that plays the run"
    case .trace: "the event format that fastraft open reads"
    }
  }

  /// - Parameter title: The document's title. Formats without a title ignore it.
  package func export(_ run: Run, title: String? = nil, names: MessageNames = .etcd) -> ExportedText {
    switch self {
    case .jsonl: ExportedText(JSONLinesExport.text(of: run, names: names))
    case .shiviz: ExportedText(ShiVizExport.text(of: run, names: names))
    case .mermaid: MermaidExport.export(run, names: names)
    case .html: ExportedText(WebPageExport.text(of: run, title: title, names: names))
    case .trace: ExportedText(TraceExport.text(of: run, names: names))
    }
  }

  /// Exports a trace from another Raft implementation, up to `step`. Formats with a size limit cover the last of those events, unless
  /// `first` is given.
  package func export(_ run: TraceRun, title: String, from first: Int? = nil, to step: Int) -> ExportedText {
    switch self {
    case .jsonl: ExportedText(JSONLinesExport.text(of: run, to: step))
    case .shiviz: ExportedText(ShiVizExport.text(of: run, to: step))
    case .mermaid: MermaidExport.export(run, from: first, to: step)
    case .html: ExportedText(WebPageExport.text(of: run, title: title, at: step))
    case .trace: ExportedText(TraceExport.text(of: run, to: step))
    }
  }
}

import Exports

/// Writes an export, and then has it saved.
private struct ExportJob<Export: StepwiseExport>: Job {
  let name: String = "export"
  var export: Export
  let path: String
  let warning: String?
  var writtenCount: Int = 0

  var destination: String? { path }
  var progressText: String { "Exporting \(path): \(100 * writtenCount / max(export.stepCount, 1))%" }

  mutating func advance() -> [ScreenAction]? {
    let count = min(Export.stepsPerPiece, export.stepCount - writtenCount)
    for _ in 0..<count { export.writeStep() }
    writtenCount += count
    guard writtenCount == export.stepCount else { return nil }
    let exported = export.finish()
    return [.export(.save(path: path, text: exported.text), warning: exported.truncation?.warning ?? warning)]
  }
}

extension StepwiseExport {
  func start(savingTo path: String, warning: String? = nil) -> [ScreenAction] {
    ExportJob(export: self, path: path, warning: warning).start()
  }
}

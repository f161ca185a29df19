/// An export that is written a step at a time, so that the screen can show its progress.
package protocol StepwiseExport: Sendable {
  /// This many steps take a few tens of milliseconds.
  static var stepsPerPiece: Int { get }
  /// A step is a slide, or one or more events.
  var stepCount: Int { get }
  mutating func writeStep()
  /// Call it after the last step.
  func finish() -> ExportedText
}

extension StepwiseExport {
  package func writeAll() -> ExportedText {
    var export = self
    for _ in 0..<stepCount { export.writeStep() }
    return export.finish()
  }
}

import ClusterView
import Explanations

extension RequestLife {
  /// A step, or a wait after one.
  package struct Line: Hashable, Sendable {
    package var step: Step?
    package let text: String
    package var isLongestWait: Bool = false

    package var plainText: String {
      guard let step else { return text + (isLongestWait ? " (the longest wait)" : "") }
      return "event \(step.event), \(durationText(step.microseconds)): \(text)"
    }
  }

  /// The life as a list, with its notable waits.
  package var lines: [Line] {
    let longest = longestWait
    var groups = steps.map { [Line(step: $0, text: $0.text)] }
    for (position, wait) in waits.enumerated() where wait.isNotable {
      groups[wait.step].append(Line(text: wait.text, isLongestWait: position == longest))
    }
    let end = pending.map { [Line(text: $0.text)] } ?? []
    return groups.flatMap { $0 } + end
  }

  /// The event of the last step up to `event`, or of the first if there is none.
  package func lastStep(upTo event: Int) -> Int { steps.last { $0.event <= event }?.event ?? id }
}

import Runs
import Simulation

@testable import Explanations

extension Contrast {
  /// Verifies this contrast by replaying the safe run that it describes. The check is independent of the search that found the contrast.
  func holds(in run: Run, brokenAt event: Int) -> Bool {
    let (broken, all): (Run, [Command]) = Self.replay(run, upTo: event)
    var commands: [Command] = all
    switch self {
    case .without(let omitted, let command):
      return (1..<event).contains(omitted) && "\(commands.remove(at: omitted - 1))" == command
        && Self.safeRun(commands, run.settings) != nil
    case .withAllRules(let isComplete, let divergence):
      guard let safe = Self.safeRun(commands, run.settings.withAllRules), isComplete == (safe.impossible == nil) else { return false }
      func records(_ event: Int) -> (EventRecord?, EventRecord?) {
        (broken.record(of: event), event == safe.impossible ? nil : safe.run.record(of: event))
      }
      let first: Int? = (1...event).first { Set(broken.texts(of: records($0).0)) != Set(broken.texts(of: records($0).1)) }
      guard let divergence, divergence.event == first else { return divergence == nil && first == nil }
      let (own, other): (EventRecord?, EventRecord?) = records(divergence.event)
      return divergence.here.map { broken.texts(of: own).contains($0) && !broken.texts(of: other).contains($0) } != false
        && divergence.there.map { safe.run.texts(of: other).contains($0) && !safe.run.texts(of: own).contains($0) } != false
    }
  }
}

import Raft
import RaftSession
import RaftSimulation

/// The run that the program starts with: a scenario, a run decoded from a share token, or a new cluster with a leader.
struct Start {
  var run: Run
  /// The scenario's title, if there is one.
  var title: String?
  /// The output of running the whole scenario.
  var output: [String] = []
  /// The error to show at startup, if any.
  var problem: String?

  init(file: String?, settings: ClusterSettings) throws {
    guard let file else {
      run = Run(settings: settings)
      // Elect a leader, so that the first screen shows a working cluster.
      run.apply(.campaign(1))
      _ = try? run.perform(.settle())
      return
    }
    if file.hasPrefix("fastraft1.") {
      let opened = try Self.opened(file)
      run = opened.run
      title = "shared at event \(run.cursor) of \(run.eventCount)" + (opened.isOfOtherVersion ? " from another version" : "")
      problem = opened.difference
      return
    }
    let source = try ScenarioSource.load(file)
    var runner = ScenarioRunner(scenario: source.scenario, file: source.file)
    let outcome = runner.runToEnd()
    run = runner.run
    output = runner.output
    title = source.scenario.title.isEmpty ? file : source.scenario.title
    if case .failed(let failure) = outcome {
      problem = failure.description
    } else {
      // If the scenario demonstrates a violation, open it at that event.
      run.seek(to: run.cluster.violations.first?.event ?? 0)
    }
  }
}

extension Start {
  /// Decodes a share token.
  ///
  /// - Throws: ``Failure`` with exit status 2 if the token is invalid or truncated.
  static func opened(_ token: String) throws -> ShareToken.Opened {
    do { return try ShareToken.open(token) } catch { throw Failure.unusable(error.description) }
  }
}

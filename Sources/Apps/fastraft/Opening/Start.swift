import Presentation
import Raft
import Runs
import Simulation

extension Start {
  /// Opens a scenario or a share token, or creates a cluster if `file` is nil.
  init(file: String?, settings: ClusterSettings) throws {
    guard let file else {
      self.init(newCluster: settings)
      return
    }
    if file.hasPrefix("fastraft1.") {
      self.init(shared: try Self.opened(file))
    } else {
      let source = try ScenarioSource.load(file)
      self.init(scenario: source.scenario, file: source.file)
    }
  }

  /// Decodes a share token.
  ///
  /// - Throws: ``Failure`` with exit status 2 if the token is invalid or truncated.
  static func opened(_ token: String) throws -> ShareToken.Opened {
    let opened: ShareToken.Opened
    do { opened = try ShareToken.open(token) } catch { throw Failure.unusable(error.description) }
    if let warning = GivenWarning(opened.run.settings) { Output.warn([warning.message]) }
    return opened
  }
}

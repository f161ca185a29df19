import Platform
import Runs
import Simulation
import TextFormats
import Trials

extension FullStateTrace {
  /// Loads a trace file, or runs a scenario and traces it.
  init(named name: String) throws {
    let text = try BuiltInScenario.named(name)?.text ?? TextFile.read(name, expected: "a trace or a scenario")
    if text.unicodeScalars.first(where: { !SourceText.isSpace($0) }) == "{" {
      try self.init(text: text, file: name)
    } else {
      var runner: ScenarioRunner
      do { runner = ScenarioRunner(scenario: try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles), file: name) } catch {
        throw Failure.unusable("\(error)")
      }
      if case .failed(let failure) = runner.runToEnd() {
        // Fail if the scenario stopped early, because a partial trace would give a misleading verdict. Continue if it stopped at a safety
        // violation, because TLC can explain that.
        if runner.run.cluster.violations.isEmpty { throw Failure.failed(failure.description) }
        Output.warn(["\(failure.description); only the run up to this line is validated"])
      }
      do { try self.init(of: runner.run) } catch { throw Failure.unusable("\(name): \(error)") }
    }
  }

  private init(text: String, file: String) throws {
    var lines = SourceText.lines(of: text)
    while lines.last?.allSatisfy(\.isWhitespace) == true { lines.removeLast() }
    let decoder = JSONDecoder()
    let values = lines.map { try? decoder.decode(StateTraceValue.self, from: Data($0.utf8)) }
    guard values[0]?["trace"] == Self.version else {
      throw Failure.unusable("\(file):1: expected \"trace\":\(Self.version.json), as fastraft run --trace-form full writes it")
    }
    if let position = values.count == 1 ? 1 : values.firstIndex(of: nil) {
      throw Failure.unusable(
        "\(file):\(position + 1): expected an event in JSON, made of names, natural numbers and booleans, with indexes up to \(StateTraceValue.indexMax)"
      )
    }
    self.init(lines: values.compactMap(\.self))
  }
}

import ArgumentParser
import Platform

/// The entry point. It reports any error as one line on standard error and sets the exit status.
@main
enum Main {
  static func main() {
    let arguments = Array(CommandLine.arguments.dropFirst())
    do { try run(arguments) } catch {
      let failure = error as? Failure ?? .unusable("\(error)")
      Output.error("fastraft: \(failure.message)")
      exit(failure.status)
    }
  }

  private static func run(_ arguments: [String]) throws {
    do {
      var command = try Subcommands.parse(arguments: arguments)
      try command.run()
    } catch let failure as Failure {
      throw failure
    } catch let error as Subprogram.StartError {
      throw Failure.unusable(error.description)
    } catch {
      let status: ExitCode = Fastraft.exitCode(for: error)
      if status.isSuccess {
        // Help, version and completion output goes through `Output`, so that a write error is reported.
        let text = Fastraft.fullMessage(for: error)
        if text.isEmpty { return }
        let isForShell = arguments.first.map { $0.hasPrefix("--generate-completion-script") || $0.hasPrefix("---completion") } ?? false
        if !isForShell { return try Output.write(text + "\n") }
        return try Output.document(CompletionScript.withScenarios(text) + "\n")
      }
      if let code = error as? ExitCode { exit(code.rawValue) }
      Output.error("fastraft: \(ArgumentProblem(error, arguments: arguments).line)")
      exit(status.rawValue)
    }
  }
}

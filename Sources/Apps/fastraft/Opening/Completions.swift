import ArgumentParser
import Lessons
import Platform
import Runs
import Simulation

/// Shell completion for arguments that are files or built-in names.
enum Completions {
  static let scenarios = CompletionKind.custom { _, _, typed in BuiltInScenario.all.map(\.name).beginning(with: typed) + files(typed) }
  static let lessons = CompletionKind.custom { _, _, typed in
    (BuiltInLesson.course.map(\.name) + BuiltInTalk.all.map(\.name)).beginning(with: typed) + files(typed)
  }

  private static func files(_ typed: String) -> [String] {
    // Let bash complete file names itself. It would split our suggestions at spaces and expand the special characters in them.
    if ProcessInfo.processInfo.environment["SAP_SHELL"] == "bash" { return [] }
    let slash = typed.lastIndex(of: "/")
    let directory = slash.map { String(typed[...$0]) } ?? ""
    let start = slash.map { String(typed[typed.index(after: $0)...]) } ?? typed
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.isEmpty ? "." : directory)) ?? []
    return names.sorted().filter { $0.hasPrefix(start) && (!$0.hasPrefix(".") || start.hasPrefix(".")) }.map { name in
      directory + name + (SystemFile.isDirectory(directory + name) == true ? "/" : "")
    }
  }
}

extension [String] {
  fileprivate func beginning(with typed: String) -> [String] { filter { $0.hasPrefix(typed) } }
}

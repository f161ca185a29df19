import CBuildOrigin

/// The release number. Keep it in sync with CHANGELOG.md.
let programVersion = "0.14.0"

enum Version {
  /// The output of `--version`, such as `fastraft 0.14.0 (commit 1a2b3c4, Swift 6.3, release)`.
  static var text: String {
    let commit = String(cString: build_origin_commit())
    let origin = (commit.isEmpty ? [] : ["commit \(commit)"]) + ["Swift \(compiler)", isOptimized ? "release" : "debug"]
    return "fastraft \(programVersion) (\(origin.joined(separator: ", ")))"
  }

  /// The compiler version. Swift code can't read the version directly; it can only test it with `#if compiler`.
  private static var compiler: String {
    #if compiler(>=6.5)
      "6.5 or later"
    #elseif compiler(>=6.4)
      "6.4"
    #elseif compiler(>=6.3)
      "6.3"
    #else
      "6.2"
    #endif
  }

  private static var isOptimized: Bool {
    #if DEBUG
      false
    #else
      true
    #endif
  }
}

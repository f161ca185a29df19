package enum FileExtension {
  /// Other programs open these files by their names, and fail on any other contents.
  private static let binding: [String] = ["gif", "html", "jpeg", "jpg", "mov", "mp4", "pdf", "png", "pptx", "svg", "webm", "webp"]

  /// Returns a warning if the path promises another format than the one that is written.
  package static func mismatch(of path: String, with format: String) -> String? {
    let parts = path.lowercased().unicodeScalars.split(separator: ".")
    guard parts.count > 1, let ending = parts.last.map({ String($0) }) else { return nil }
    guard ending != format, binding.contains(ending) else { return nil }
    return "the export is \(format), not \(ending)"
  }
}

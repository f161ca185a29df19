import Platform

/// Expands the paths that users type.
package enum UserPath {
  /// Expands a leading `~` or `~user` as a shell does, using `HOME` or else the password database. The result never starts with `~`, so
  /// expanding it again is harmless.
  package static func expanded(_ path: String, environment: (String) -> String?) -> String {
    guard path.hasPrefix("~") else { return path }
    let name = path.dropFirst().prefix { $0 != "/" }
    let rest = path.dropFirst(name.count + 1)
    guard let home = home(of: String(name), environment: environment) else { return "./" + path }
    return (home.hasSuffix("/") ? String(home.dropLast()) : home) + (rest.isEmpty && home == "/" ? "/" : rest)
  }

  /// The sorted names in a folder as it was typed, with a slash after each folder's. Empty if it cannot be read.
  package static func names(in folder: String, environment: (String) -> String?) -> [String] {
    let path = folder.isEmpty ? "." : expanded(folder, environment: environment)
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return names.sorted().map { name in
      let isFolder = access("\(path)/\(name)/.", F_OK) == 0
      return isFolder ? name + "/" : name
    }
  }

  /// Whether opening or reading the path could wait for another program or for the keyboard.
  package static func isPipeOrDevice(_ path: String, environment: (String) -> String?) -> Bool {
    var entry = stat()
    guard stat(expanded(path, environment: environment), &entry) == 0 else { return false }
    return entry.st_mode & S_IFMT != S_IFREG && entry.st_mode & S_IFMT != S_IFDIR
  }

  /// Returns `$XDG_CONFIG_HOME/fastraft` or else `~/.config/fastraft`, or nil if neither `XDG_CONFIG_HOME` nor `HOME` is set.
  static func configurationDirectory(environment: (String) -> String?) -> String? {
    let configured: String? = environment("XDG_CONFIG_HOME").flatMap { $0.hasPrefix("/") ? $0 : nil }
    return (configured ?? environment("HOME").flatMap { $0.isEmpty ? nil : $0 + "/.config" }).map { $0 + "/fastraft" }
  }

  private static func home(of name: String, environment: (String) -> String?) -> String? {
    if name.isEmpty, let own = environment("HOME"), own.hasPrefix("/") { return own }
    let entry = name.isEmpty ? getpwuid(getuid()) : getpwnam(name)
    guard let directory = entry?.pointee.pw_dir else { return nil }
    let home = String(cString: directory)
    return home.hasPrefix("/") ? home : nil
  }
}

import CBuiltInFiles

/// The scenarios, lessons, themes and templates that are compiled into the program. They are listed in `built_in_files.c`.
package enum BuiltInFile {
  /// The names of all files, without their directories.
  package static let names: [String] = {
    var names: [String] = []
    while let file = fastraft_built_in_file_at(names.count) { names.append(String(cString: file.pointee.name)) }
    return names
  }()

  /// Returns the contents of a file, such as `dark.toml`.
  ///
  /// - Precondition: The name is one of ``names``.
  package static func text(_ name: String) -> String {
    guard let file = names.firstIndex(of: name).flatMap(fastraft_built_in_file_at) else {
      preconditionFailure("\(name) is not listed in built_in_files.c")
    }
    return String(cString: file.pointee.text)
  }
}

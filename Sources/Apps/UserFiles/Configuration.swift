import Platform
import TextFormats
import Themes

/// The user's settings and key bindings, from `$XDG_CONFIG_HOME/fastraft/config.toml`. A property is nil if the file does not set it.
package struct Configuration: Hashable, Sendable {
  package struct Binding: Hashable, Sendable {
    package var action: String
    package var keys: [String]

    package init(action: String, keys: [String]) {
      self.action = action
      self.keys = keys
    }
  }

  package var file: String = ""
  package var theme: String?
  /// The default for the `--color` option.
  package var color: String?
  package var ascii: Bool?
  package var mouse: Bool?
  /// The default for the `--names` option, which selects the Raft paper's or etcd/raft's message names.
  package var names: String?
  package var nodes: Int?
  package var seed: Int?
  /// The user's key bindings, in file order.
  package var bindings: [Binding] = []
  /// The line number of each setting, keyed by its dotted TOML key, for error messages.
  private var lines: [String: Int] = [:]

  package init() {}

  /// Returns the path of the configuration file, or nil if neither `XDG_CONFIG_HOME` nor `HOME` is set.
  package static func path(environment: (String) -> String?) -> String? {
    UserPath.configurationDirectory(environment: environment).map { $0 + "/config.toml" }
  }

  /// Loads the user's configuration file. Returns an empty configuration if the file doesn't exist.
  package static func load(environment: (String) -> String?) throws(UserFileError) -> Configuration {
    guard let path: String = path(environment: environment), FileManager.default.fileExists(atPath: path) else { return Configuration() }
    return try read(UserFile.text(of: path, expected: "a configuration in TOML"), file: path)
  }

  /// Parses the text of a configuration file.
  ///
  /// - Parameter file: The file name to use in errors.
  package static func read(_ text: String, file: String) throws(UserFileError) -> Configuration {
    let fields: [String: TOMLField] = try TOMLField.root(of: text, file: file).members(among: [
      "theme", "color", "ascii", "mouse", "names", "nodes", "seed", "keys",
    ])
    var configuration = Configuration()
    configuration.file = file
    configuration.lines = fields.mapValues { $0.value.line }
    configuration.theme = try fields["theme"]?.string()
    configuration.color = try fields["color"]?.string()
    configuration.ascii = try fields["ascii"]?.boolean()
    configuration.mouse = try fields["mouse"]?.boolean()
    configuration.names = try fields["names"]?.string()
    configuration.nodes = try fields["nodes"]?.integer(in: 1...9)
    configuration.seed = try fields["seed"]?.integer(in: 0...Int.max)
    for (action, field) in try fields["keys"]?.members() ?? [] {
      var keys: [String] = []
      for element in try field.elements(expected: "a list of keys") { keys.append(try element.string()) }
      configuration.bindings.append(Binding(action: action, keys: keys))
      configuration.lines["keys.\(action)"] = field.value.line
    }
    return configuration
  }

  /// Creates an error that points to the line of a setting. Callers use it to report values that this module can't validate.
  package func error(of key: String, _ problem: String) -> UserFileError { UserFileError(file: file, line: lines[key], problem: problem) }
}

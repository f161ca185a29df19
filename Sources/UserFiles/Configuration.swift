import Platform
import TextFormats

/// The user's defaults and keys, from `$XDG_CONFIG_HOME/fastraft/config.toml`. A nil property means that the file does not set it.
public struct Configuration: Hashable, Sendable {
  public struct Binding: Hashable, Sendable {
    public var action: String
    public var keys: [String]

    public init(action: String, keys: [String]) {
      self.action = action
      self.keys = keys
    }
  }

  public var file: String = ""
  public var theme: String?
  /// When to use colour.
  public var color: String?
  public var ascii: Bool?
  public var mouse: Bool?
  /// The naming scheme for messages.
  public var names: String?
  public var nodes: Int?
  public var seed: Int?
  /// The rebound actions, in file order.
  public var bindings: [Binding] = []
  /// The line of each dotted key.
  private var lines: [String: Int] = [:]

  public init() {}

  /// Nil if the environment names no home directory.
  public static func path(environment: (String) -> String?) -> String? {
    UserPath.configurationDirectory(environment: environment).map { $0 + "/config.toml" }
  }

  /// Returns an empty configuration if there is no file.
  public static func load(environment: (String) -> String?) throws(UserFileError) -> Configuration {
    guard let path: String = path(environment: environment), FileManager.default.fileExists(atPath: path) else { return Configuration() }
    return try read(UserFile.text(of: path, expected: "a configuration in TOML"), file: path)
  }

  /// - Parameter file: The name to use in errors.
  package static func read(_ text: String, file: String) throws(UserFileError) -> Configuration {
    let fields: [String: TOMLField] = try TOMLField.root(of: text, file: file).members(among: [
      "theme", "color", "ascii", "mouse", "names", "nodes", "seed", "keys",
    ])
    var configuration: Configuration = Configuration()
    configuration.file = file
    configuration.lines = fields.mapValues(\.value.line)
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

  /// An error about the value of a dotted key, for checks that only the caller can make.
  public func error(of key: String, _ problem: String) -> UserFileError { UserFileError(file: file, line: lines[key], problem: problem) }
}

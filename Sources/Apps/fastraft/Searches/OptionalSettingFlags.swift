import ArgumentParser
import RaftSimulation

/// A flag for each optional setting, `--tuned` and `--recommended`.
struct OptionalSettingFlags: ParsableArguments {
  @Flag(name: .long, help: "Use the settings of real nodes, which are those of Config.recommended(id:).")
  var recommended: Bool = false

  @Flag(name: .long, help: "Use the next five settings.")
  var tuned: Bool = false

  @Flag var named: [OptionalSetting] = []

  var options: OptionalSettings {
    var options = OptionalSettings(named)
    if tuned { options.isTuned = true }
    if recommended { options.formUnion(.recommended) }
    return options
  }

  /// Throws a validation error if `conflict` is true and a setting that `isAffected` is on. `other` names the conflicting option.
  func reject(if conflict: Bool, with other: String, where isAffected: (OptionalSetting.Declaration) -> Bool = { _ in true }) throws {
    guard conflict, let setting = options.enabled.first(where: { isAffected($0.declaration) }) else { return }
    let group: String = recommended ? "recommended" : "tuned"
    let flag: String = named.contains(setting) ? setting.declaration.name : group
    throw ValidationError("--\(flag) cannot be combined with \(other)")
  }
}

extension OptionalSetting: EnumerableFlag {
  public static func name(for value: OptionalSetting) -> NameSpecification { .customLong(value.declaration.name) }

  public static func help(for value: OptionalSetting) -> ArgumentHelp? { ArgumentHelp(value.declaration.help) }
}

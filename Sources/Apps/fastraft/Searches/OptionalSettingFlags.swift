import ArgumentParser
import Simulation

/// A flag for each optional setting, `--tuned` and `--recommended`.
struct OptionalSettingFlags<Listing: SettingListing>: ParsableArguments {
  @Flag(name: .long, help: "Use the settings of real nodes, which are those of Config.recommended(id:).")
  var recommended: Bool = false

  @Flag(name: .long, help: "Use the next five settings.")
  var tuned: Bool = false

  @Flag var flags: [SettingFlag<Listing>] = []

  var named: [OptionalSetting] { flags.map(\.setting) }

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

/// Chooses the settings that a command's help lists. The others are still parsed, so that the command can say why it refuses them.
protocol SettingListing: Sendable {
  static func lists(_ setting: OptionalSetting.Declaration) -> Bool
}

enum AllSettings: SettingListing {
  static func lists(_ setting: OptionalSetting.Declaration) -> Bool { true }
}

enum SettingsWithoutTimeouts: SettingListing {
  static func lists(_ setting: OptionalSetting.Declaration) -> Bool { !setting.needsTimeouts }
}

struct SettingFlag<Listing: SettingListing>: EnumerableFlag {
  let setting: OptionalSetting

  static var allCases: [SettingFlag] { OptionalSetting.allCases.map { SettingFlag(setting: $0) } }

  static func name(for value: SettingFlag) -> NameSpecification { .customLong(value.setting.declaration.name) }

  static func help(for value: SettingFlag) -> ArgumentHelp? {
    let declaration = value.setting.declaration
    return ArgumentHelp(declaration.help, visibility: Listing.lists(declaration) ? .default : .hidden)
  }
}

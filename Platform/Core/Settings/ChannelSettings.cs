using Microsoft.Extensions.Options;

namespace Platform.Core;

/// <summary>
/// Settings of a channel, looked at when the hub starts: what is wrong with them must not wait for the first message.
/// </summary>
public interface IChannelSettings
{
    /// <summary>A sentence for each fault, which names the setting.</summary>
    /// <param name="name">Of the channel in the settings.</param>
    IEnumerable<Bilingual> Faults(string name);
}

/// <summary>Keeps a hub from starting with settings by which a channel would fail.</summary>
internal sealed class ChannelSettings<T>(string name) : IValidateOptions<T>
    where T : class
{
    public ValidateOptionsResult Validate(string? _, T options) =>
        (options as IChannelSettings)?.Faults(name).ToList() is { Count: > 0 } faults
            ? ValidateOptionsResult.Fail(faults.Select(static it => it.En))
            : ValidateOptionsResult.Success;
}

/// <summary>
/// A provider whose settings can be tried without a message to anybody. <c>hub check</c> finds it by the name of its
/// section, alone or with <c>Trial</c> behind it.
/// </summary>
public interface IProbeable
{
    bool IsOn { get; }

    /// <summary>Where it is called if no setting names an address.</summary>
    Uri? Address => null;

    /// <summary>Makes a real call that changes nothing.</summary>
    Task<ProbeResult> Probe();
}

/// <summary>What came of trying a provider. Neither text holds a secret.</summary>
/// <param name="Fault">What will not work; null: nothing was found.</param>
/// <param name="Doubt">What works less well than it could, or could not be tried.</param>
public sealed record ProbeResult(Bilingual? Fault, Bilingual? Doubt = null)
{
    public static ProbeResult Well { get; } = new(Fault: null);

    /// <summary>The provider has no call that changes nothing.</summary>
    public static ProbeResult Untried { get; } = new(Fault: null) { WasCalled = false };

    /// <summary>What was done, where it was more than signing in.</summary>
    public Bilingual? Done { get; init; }

    public bool WasCalled { get; private init; } = true;
}

public static class SettingFaults
{
    /// <summary>A channel that is set up by half: whichever of its settings is there needs the others.</summary>
    public static IEnumerable<Bilingual> Missing(string name, params (string Setting, bool IsSet)[] all) =>
        all.Any(static one => one.IsSet)
            ? all.Where(static one => !one.IsSet)
                .Select(one => new Bilingual($"缺少 {name}:{one.Setting}", $"{name}:{one.Setting} is missing"))
            : [];
}

using Microsoft.Extensions.Options;

namespace Grains.Core;

/// <summary>
/// Settings of a channel, looked at when the hub starts: what is wrong with them must not wait for the first message.
/// </summary>
internal interface IChannelSettings
{
    /// <summary>A sentence for each fault, which names the setting.</summary>
    /// <param name="name">Of the channel in the settings.</param>
    IEnumerable<string> Faults(string name);
}

/// <summary>Keeps a hub from starting with settings by which a channel would fail.</summary>
internal sealed class ChannelSettings<T>(string name) : IValidateOptions<T>
    where T : class
{
    public ValidateOptionsResult Validate(string? _, T options) =>
        (options as IChannelSettings)?.Faults(name).ToList() is { Count: > 0 } faults
            ? ValidateOptionsResult.Fail(faults)
            : ValidateOptionsResult.Success;
}

/// <summary>
/// A provider whose settings can be tried without a message to anybody. <c>hub check</c> finds it by the name of its
/// section, alone or with <c>Trial</c> behind it.
/// </summary>
public interface ITriable
{
    bool IsOn { get; }

    /// <summary>Signs in there. Answers what went wrong, without any secret; null: nothing did.</summary>
    Task<string?> Try();
}

internal static class SettingFaults
{
    /// <summary>A channel that is set up by half: whichever of its settings is there needs the others.</summary>
    public static IEnumerable<string> Missing(string name, params (string Setting, bool IsSet)[] all) =>
        all.Any(static one => one.IsSet)
            ? all.Where(static one => !one.IsSet).Select(one => $"{name}:{one.Setting} is missing")
            : [];
}

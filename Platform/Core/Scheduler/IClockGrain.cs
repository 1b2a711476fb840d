namespace Platform.Core;

/// <summary>
/// The single grain that starts the background jobs for the whole cluster. A service in every silo calls it every two
/// seconds, because Orleans reminders are too coarse. Its key is <see cref="Key"/>.
/// </summary>
[Alias("clock")]
public interface IClockGrain : IGrainWithStringKey
{
    const string Key = "clock";

    /// <summary>Starts the jobs that are due, without waiting for them to finish.</summary>
    [Alias("poke")]
    Task Tick();
}

namespace Platform.Core;

/// <summary>
/// Starts work on time. A service in every silo calls it every two seconds, because reminders are too coarse. Key:
/// <c>clock</c>.
/// </summary>
[Alias("clock")]
public interface IClockGrain : IGrainWithStringKey
{
    const string Key = "clock";

    [Alias("poke")]
    Task Wake();
}

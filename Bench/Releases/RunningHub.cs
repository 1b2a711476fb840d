namespace Bench.Releases;

/// <summary>Where an <see cref="Installation"/> listens, and how it is stopped.</summary>
internal sealed record RunningHub(string Url, Func<ValueTask> StopAsync);

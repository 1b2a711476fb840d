namespace Web.Tests.Matrix;

/// <summary>The tenant's hub and the empty one, each started when a row first needs it.</summary>
public sealed class ScriptedHubs : IAsyncLifetime
{
    private readonly Dictionary<bool, ScriptedHub> _started = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => Task.WhenAll(_started.Values.Select(static it => it.DisposeAsync().AsTask()));

    internal async Task<ScriptedHub> ForAsync(Operation operation) =>
        _started.GetValueOrDefault(operation.NeedsEmptyHub)
        ?? (_started[operation.NeedsEmptyHub] = await ScriptedHub.StartAsync(operation.NeedsEmptyHub));
}

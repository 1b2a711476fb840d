using Orleans.Storage;
using Platform.Storage;

namespace Silo.Hosting;

/// <summary>
/// Makes Orleans's writes queue with ours. Orleans has connections of its own, and on SQLite a writer that finds the file locked
/// puts its thread to sleep. Beside a busy journal, a few read marks would put the whole thread pool to sleep.
/// </summary>
internal sealed class QueuedGrainStorage(IGrainStorage storage, HubDatabase database) : IGrainStorage
{
    public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        storage.ReadStateAsync(stateName, grainId, grainState);

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        database.QueueWriteAsync(() => storage.WriteStateAsync(stateName, grainId, grainState));

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        database.QueueWriteAsync(() => storage.ClearStateAsync(stateName, grainId, grainState));
}
